import { matchProtocol } from '#protocols/kits.ts';
import { misconceptionsOf, practiceKits } from '#protocols/practice.ts';
import { QUESTIONS_DEFAULT, QUESTIONS_MAX } from '#features/teaching/practice/set.ts';
import { sheetParts } from '#features/teaching/practice/sheet.ts';
import { choice, count, path, UsageError } from '#session/terminal/options/values.ts';
import { option, type RequestOf } from '#session/terminal/options/declare.ts';
import { overwrite, seedValue } from '#session/terminal/options/shared.ts';
import { declareCommand } from '#session/terminal/options/parser.ts';

const names = Object.keys(practiceKits);

export const isSheet = (out: string | null): boolean => /\.html?$/i.test(out ?? '');

export const practiceCommand = declareCommand(
  {
    name: 'practice',
    summary: 'Draw exam questions that catch common mistakes',
    details:
      'Writes a lesson for synod app, or a sheet to print, NAME.html, and its answer key, NAME-key.html. The same seed gives the same set.',
    operand: { syntax: '<PROTOCOL>', value: choice(names, matchProtocol), help: 'what the questions are about' },
    options: {
      seed: option(seedValue, 'seed of the set; by default a random one, which the title shows'),
      questions: option(count(1, QUESTIONS_MAX), 'number of questions', QUESTIONS_DEFAULT),
      focus: option(
        {
          ...choice([...new Set(names.flatMap(misconceptionsOf))]),
          hint: 'named under misconceptions in a lesson file',
        },
        'ask questions that catch this misconception',
      ),
      part: option(choice(sheetParts), 'write only the sheet or only its key, to --out'),
      out: option(path, 'write a lesson to NAME.yaml or a sheet to NAME.html; by default the lesson is printed'),
      overwrite,
    },
    examples: [
      `synod practice ${names.at(-1)} --seed 7 --questions 10 --out set.yaml`,
      `synod practice ${names[0]} --seed 7 --out set.html`,
    ],
  },
  ({ out, ...values }, [protocol]) => {
    if (out !== null && /\.(?:pdf|docx?|odt|rtf|md|tex|txt|png|svg|json|synod)$/i.test(out))
      throw new UsageError(`--out cannot write ${out}: name a .yaml lesson, or an .html sheet that a browser prints`);
    if (values.part !== null && !isSheet(out)) throw new UsageError('--part is about a sheet: add --out NAME.html');
    const known = misconceptionsOf(protocol!);
    if (values.focus !== null && !known.includes(values.focus))
      throw new UsageError(`--focus for ${protocol} must be one of ${known.join(', ')}`);
    const keyFile = isSheet(out) && values.part === null ? out!.replace(/\.\w+$/, '-key$&') : null;
    return { type: 'practice', protocol: protocol!, out, keyFile, ...values };
  },
);

export type PracticeRequest = RequestOf<typeof practiceCommand>;
