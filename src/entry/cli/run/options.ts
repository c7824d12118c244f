import { withParser } from '#session/terminal/options/parser.ts';
import { runDefinition } from '#session/terminal/run/definition.ts';

export const runCommand = withParser(runDefinition);
