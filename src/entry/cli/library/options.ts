import { allStoryNames, storyText } from '#session/launch/stories.ts';
import { matchProtocol } from '#protocols/kits.ts';
import { didYouMean, matchName } from '#util/spelling.ts';
import { listStories } from './library.ts';
import { text, UsageError } from '#session/terminal/options/values.ts';
import { flag, option } from '#session/terminal/options/declare.ts';
import { outFile, overwrite, protocolValue } from '#session/terminal/options/shared.ts';
import { declareCommand } from '#session/terminal/options/parser.ts';

export const libraryCommand = declareCommand(
  {
    name: 'library',
    summary: 'List the stories that come with Synod',
    details: "A story's name works in place of a file.",
    operand: {
      syntax: '[STORY]',
      value: text('NAME', allStoryNames),
      help: 'print the scenario of this story, or list the stories of this protocol',
    },
    options: {
      protocol: option(protocolValue, 'list only the stories of this protocol'),
      json: flag('print one line of JSON per story'),
      out: outFile,
      overwrite,
    },
    examples: ['synod library', 'synod library figure-8 --out my.yaml'],
  },
  ({ protocol, json, ...to }, [given]) => {
    const name = given === undefined ? null : matchName(given, allStoryNames);
    const named = name === undefined ? matchProtocol(given!) : undefined;
    if (named !== undefined) return { type: 'library', ...to, text: listStories(null, named, json) };
    if (name === undefined) throw new UsageError(`there is no story ${given}${didYouMean(given!, allStoryNames)}`);
    return {
      type: 'library',
      ...to,
      text: name === null || json ? listStories(name, protocol, json) : storyText(name),
    };
  },
);
