/** Detects stale reads: reads that return a value overwritten before they began. */
import type { Operation, OperationResult } from './operation.ts';

export interface PlacedOperation {
  readonly operation: Operation;
  readonly result: OperationResult | null;
  /** The events of the request and of its reply. Times would not order them, because none passes By hand. */
  readonly seq: number;
  readonly untilSeq?: number | undefined;
}

interface KeyWrite {
  readonly value: string;
  /** The events of request and reply. Without a reply, the write may take effect at any later time. */
  readonly from: number;
  readonly until: number | null;
}

/**
 * Returns the newer value that a read missed, or `null`. Reports only certain cases: a write of another value completed
 * before the read began, and every write of the returned value completed before that write began. No order of the
 * operations explains such a read.
 * @param all the known operations of all clients, newest first
 */
export function valueMissedByRead(
  { operation, result, seq: from }: PlacedOperation,
  all: readonly PlacedOperation[],
): string | null {
  if (operation.type !== 'get' || result?.type !== 'value') return null;
  const writes = writesOf(operation.key, all);
  const sources = writes.filter(({ value }) => value === result.value);
  // No known operation wrote the value, so it may have been written at any time.
  if (result.value !== null && sources.length === 0) return null;
  // An earlier read may be stale itself, so it counts only if its value was certainly written later.
  const isLater = (write: KeyWrite) => sources.every((source) => source.until !== null && source.until < write.from);
  const older = new Set(writes.filter((write) => !isLater(write)).map(({ value }) => value));
  const newer = new Set(writes.map(({ value }) => value).filter((value) => !older.has(value)));
  const missed = [...writes, ...readsOf(operation.key, all).filter(({ value }) => newer.has(value))].filter(
    (write) => write.value !== result.value && write.until !== null && write.until < from && isLater(write),
  );
  return missed.at(0)?.value ?? null;
}

function writesOf(key: string, all: readonly PlacedOperation[]): KeyWrite[] {
  return all.flatMap((one): KeyWrite[] => {
    const { operation, result, seq: from, untilSeq: until = null } = one;
    if (result?.type === 'refused') return [];
    switch (operation.type) {
      case 'put':
        return operation.key === key ? [{ value: operation.value, from, until }] : [];
      case 'cas':
        if (operation.key !== key || (result?.type === 'swapped' && !result.swapped)) return [];
        return [{ value: operation.value, from, until }];
      case 'commit':
        return committedTo(key, operation.transaction, all).map((value) => ({ value, from, until }));
      default:
        return [];
    }
  });
}

/** An answered read shows that its value had been written, even if the write has no reply yet. */
function readsOf(key: string, all: readonly PlacedOperation[]): KeyWrite[] {
  return all.flatMap(({ operation, result, seq: from, untilSeq: until = null }) =>
    operation.type === 'get' && operation.key === key && result?.type === 'value' && result.value !== null
      ? { value: result.value, from, until }
      : [],
  );
}

function committedTo(key: string, transaction: number, all: readonly PlacedOperation[]): string[] {
  const last = all.find(
    ({ operation, result }) =>
      operation.type === 'write' &&
      operation.transaction === transaction &&
      operation.key === key &&
      result?.type === 'done',
  );
  return last?.operation.type === 'write' ? [last.operation.value] : [];
}
