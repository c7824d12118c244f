import { withParser } from '../parser.ts';
import { runDefinition } from './definition.ts';

export const runCommand = withParser(runDefinition);
