import { idOf } from '#protocols/kit/actors.ts';
import { textOfOperation } from '#protocols/log-service/command.ts';
import type { Operation } from '#protocols/log-service/operation.ts';
import { readCommand } from '#protocols/log-service/read-command.ts';
import { parseOperationText } from '#protocols/log-service/text.ts';
import { looksSame } from '../world/same-text.ts';

/** An operation as a user types it, perhaps after its client: `c1: put x = 3`. */
const TYPED = /^(?:(c\d+):?\s+)?(.+)$/s;

/** Whether a condition's text names the operation in a log's command, in any spelling that a request accepts. */
export function namesOperation(text: string, command: string): boolean {
  const logged = readCommand(command);
  const [, named, typed] = TYPED.exec(text.trim()) ?? [];
  if (logged.type !== 'operation' || typed === undefined) return false;
  if (named !== undefined && named !== idOf(logged.client)) return false;
  const operation = parseOperationText(typed, { quotes: true, nothing: 'nothing' });
  return operation !== null && looksSame(textOfOperation(operation as Operation), textOfOperation(logged.operation));
}
