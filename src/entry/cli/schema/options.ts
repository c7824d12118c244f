import { schemaText } from '#scenario/json-schema.ts';
import { declareCommand } from '#session/terminal/options/parser.ts';

export const schemaCommand = declareCommand(
  {
    name: 'schema',
    summary: 'Print the JSON Schema of scenario files',
    details: 'Editors use it to complete and check them.',
    options: {},
    examples: ['synod schema > scenario.schema.json'],
  },
  () => ({ type: 'schema', text: schemaText() }),
);
