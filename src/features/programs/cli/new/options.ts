import { choice, folder } from '#session/terminal/options/values.ts';
import { flag, option, type RequestOf } from '#session/terminal/options/declare.ts';
import { DECIDING, EXAMPLES, languages } from '#features/programs/examples/templates.ts';
import { declareCommand } from '#session/terminal/options/parser.ts';

const ALIASES = new Map([
  ['py', 'python'],
  ['python3', 'python'],
  ['js', 'javascript'],
  ['node', 'javascript'],
]);

const languageValue = choice(languages, (given) => ALIASES.get(given.toLowerCase()));

export const newCommand = declareCommand(
  {
    name: 'new',
    summary: 'Start a node of your own',
    details: 'Writes a small node that runs, its helper and a scenario. Never overwrites a file.',
    operand: { syntax: '<DIR>', value: folder, help: 'the folder to write to; created if it is missing' },
    options: {
      language: option(languageValue, 'the language of the node', 'python'),
      paxos: flag(DECIDING.help),
      traces: flag(DECIDING.tracesHelp),
      example: flag(`write a whole protocol: ${EXAMPLES}`),
    },
    examples: [
      DECIDING.example,
      'synod new my-node --language python',
      'synod new my-store --language javascript --example',
    ],
  },
  (values, [directory]) => ({ type: 'new', directory: directory!, ...values }),
);

export type NewRequest = RequestOf<typeof newCommand>;
