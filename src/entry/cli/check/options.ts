import { withParser } from '#session/terminal/options/parser.ts';
import { checkDefinition } from '#session/terminal/check/definition.ts';

export const checkCommand = withParser(checkDefinition);
