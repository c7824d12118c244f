import { withParser } from '../parser.ts';
import { testDefinition } from '#headless/test/definition.ts';

export const testCommand = withParser(testDefinition);
