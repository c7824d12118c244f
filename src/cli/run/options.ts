import { withParser } from '../parser.ts';
import { runDefinition } from '#headless/run/definition.ts';

export const runCommand = withParser(runDefinition);
