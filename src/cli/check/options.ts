import { withParser } from '../parser.ts';
import { checkDefinition } from './definition.ts';

export const checkCommand = withParser(checkDefinition);
