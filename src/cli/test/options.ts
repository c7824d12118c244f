import { withParser } from '../parser.ts';
import { testDefinition } from './definition.ts';

export const testCommand = withParser(testDefinition);
