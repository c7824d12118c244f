import { withParser } from '../parser.ts';
import { checkDefinition } from '#headless/check/definition.ts';

export const checkCommand = withParser(checkDefinition);
