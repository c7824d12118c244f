import { textOfOperation } from '#protocols/log-service/command.ts';
import type { Operation } from '#protocols/log-service/operation.ts';
import { parseOperationText } from '#protocols/log-service/text.ts';
import { looksSame } from '../world/same-text.ts';

/** A log writes an operation after its client, session and sequence number: `c1.1500#1 put x = 3`. */
const LOGGED = /^(c\d+)\.\d+#\d+ (.+)$/s;
/** The window writes it after its client alone: `c1: put x = 3`. */
const TYPED = /^(?:(c\d+):?\s+)?(.+)$/s;

/** Whether a condition's text names the operation in a log's command, in any spelling that a request accepts. */
export function namesOperation(text: string, command: string): boolean {
  const [, client, logged] = LOGGED.exec(command) ?? [];
  const [, named = client, typed] = TYPED.exec(text.trim()) ?? [];
  if (logged === undefined || typed === undefined || named !== client) return false;
  const operation = parseOperationText(typed, { quotes: true, nothing: 'nothing' });
  return operation !== null && looksSame(textOfOperation(operation as Operation), logged);
}
