import { withParser } from '#session/terminal/options/parser.ts';
import { testDefinition } from './definition.ts';

export const testCommand = withParser(testDefinition);
