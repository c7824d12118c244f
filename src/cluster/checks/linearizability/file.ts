/** Writes history files; read-file.ts reads them. The manual's page on histories describes the format. */
import {
  describeOperation,
  describeResult,
  type ObservedResult,
  type ObservedOperation,
} from '#protocols/log-service/operation.ts';
import type { ClientHistory } from './history.ts';
import { parseAnswer, parseOperation } from './text.ts';

export const HISTORY_FORMAT = 'synod-history';
export const HISTORY_VERSION = 1;

/** The maximum file length, in UTF-16 code units. */
export const HISTORY_LENGTH_MAX = 64 * 1024 * 1024;

export function historyText({ model, calls }: ClientHistory): string {
  const sorted = [...calls].sort((a, b) => a.invoked - b.invoked);
  const lines = sorted.map(({ client, session, operation, result, invoked, returned, at }) => {
    const answer = result === null ? null : describedResult(operation, result);
    const end = result === null ? null : returned;
    return `    ${JSON.stringify({ client, session, operation: describedOperation(operation), result: answer, invoked, returned: end, ...(at && { at }) })}`;
  });
  const head = `  "format": "${HISTORY_FORMAT}",\n  "version": ${HISTORY_VERSION},\n  "model": "${model}",\n`;
  return `{\n${head}  "operations": [${lines.length === 0 ? '' : `\n${lines.join(',\n')}\n  `}]\n}\n`;
}

/** Returns the text form if it round-trips, else the object (a value may begin or end with white space). */
function describedOperation(operation: ObservedOperation): string | ObservedOperation {
  const text = describeOperation(operation);
  return same(() => parseOperation('operation', text), operation) ? text : operation;
}

function describedResult(operation: ObservedOperation, result: ObservedResult): string | ObservedResult {
  const text = describeResult(result);
  return same(() => parseAnswer(operation, text), result) ? text : result;
}

function same(read: () => unknown, value: unknown): boolean {
  try {
    return JSON.stringify(read()) === JSON.stringify(value);
  } catch {
    return false;
  }
}
