/** Parses client histories in a compact notation: `c1 1-4 put x = 1: done`, or `c1 1- put x = 1` if unanswered. */
import type { Call, ClientHistory, ModelName } from '#cluster/checks/linearizability/history.ts';
import { parseAnswer } from '#cluster/checks/linearizability/text.ts';
import { checkOperation } from '#protocols/log-service/check.ts';
import type { Operation } from '#protocols/log-service/operation.ts';

/** Client, invocation time, optional return time, and the operation with its result. */
const LINE = /^(\S+) (\d+)-(\d*) (.*)$/;

/** Operations are separated by newlines or semicolons. Each gets its own session. */
export function historyFromNotation(text: string, model: ModelName = 'database'): ClientHistory {
  const lines = text
    .split(/[;\n]/)
    .map((line) => line.trim())
    .filter((line) => line !== '');
  return { model, calls: lines.map(callFromNotation) };
}

function callFromNotation(line: string, session: number): Call {
  const [, client, invoked, returned, what] = LINE.exec(line)!;
  const place = { client: client!, session, invoked: Number(invoked), at: null };
  if (returned === '') return { ...place, operation: checkOperation(what), returned: Infinity, result: null };
  const [operation, answer] = splitResult(what!);
  const result = parseAnswer(operation, answer);
  if (result === null) throw new Error(`no answer: ${line}`);
  return { ...place, operation, returned: Number(returned), result };
}

/** Splits an operation from its result at the first colon, or the second for `cas`. */
function splitResult(what: string): [Operation, string] {
  const first = what.startsWith('cas') ? what.indexOf(':', what.indexOf(':') + 1) : what.indexOf(':');
  return [checkOperation(what.slice(0, first)), what.slice(first + 1)];
}
