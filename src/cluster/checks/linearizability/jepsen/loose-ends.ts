/**
 * Finds signs that a Jepsen history has lost a row or its end. A lost invocation shows in its completion, but a lost
 * completion only leaves an operation open, which any order explains.
 */
import { valueText } from './entries.ts';
import type { InvocationPair } from './step.ts';

export interface LooseEnds {
  /** The lines that were skipped, but may be damaged rows; ascending. */
  readonly unexplained: readonly number[];
  /** The last line, if it is a table's row without a line end. */
  readonly unterminated: number | null;
}

/** Returns clauses for the verdict. */
export function gapsIn(pairs: readonly InvocationPair[], { unexplained, unterminated }: LooseEnds): string[] {
  const open = pairs.find(({ completion }) => completion === null)?.invoke;
  const skipped = open && unexplained.find((line) => line >= open.line);
  if (open && skipped !== undefined)
    return [`the ${open.f} of line ${open.line} never completes, and line ${skipped} was not read as an operation`];
  if (unterminated === null) return [];
  const cut = `the file may be cut off, as line ${unterminated} has no line end`;
  if (open) return [`${cut} and the ${open.f} of line ${open.line} never completes`];
  const last = pairs.find(({ completion }) => completion!.line === unterminated)?.completion;
  if (last == null) return [];
  if (last.fields.value === undefined) return [`${cut} and no value`];
  if (last.type !== 'ok' || last.f !== 'read') return [];
  const read = valueText(last.fields.value);
  const longer = pairs
    .flatMap(({ invoke }) => (invoke.f === 'read' ? [] : [invoke.fields.value].flat().map(valueText)))
    .find((written) => written !== read && written.startsWith(read));
  return longer === undefined ? [] : [`${cut} and its value ${read} may be the start of ${longer}`];
}
