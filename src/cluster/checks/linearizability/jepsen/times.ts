/** Extracts times and nemesis actions from a Jepsen history. The verdict uses the order of the entries instead. */
import { LongNumber } from '../decimal.ts';
import type { FaultSpan } from '../faults.ts';

/** A timestamp above this is taken to count from 1970, not from the start of the test. */
const RELATIVE_MAX_NS = 1e15;
/** If a history seems shorter than this, its timestamps are not in nanoseconds. */
const DURATION_MIN_US = 1000;

/** Returns an entry's `time`, or NaN if it has none. */
export function nanosecondsOf(time: unknown): number {
  return time instanceof LongNumber ? Number(time.text) : typeof time === 'number' ? time : NaN;
}

/** Converts each entry's `time` to µs. Returns null if one is missing. */
export function timesOf(given: readonly unknown[]): number[] | null {
  const times = given.map(nanosecondsOf);
  if (!times.every(Number.isFinite)) return null;
  const start = times[0]! > RELATIVE_MAX_NS ? times[0]! : 0;
  // Jepsen's threads read the clock before they append, so times can be slightly out of order.
  let latest = 0;
  const ascending = times.map((time) => (latest = Math.max(latest, Math.round((time - start) / 1000))));
  return latest - ascending[0]! >= DURATION_MIN_US ? ascending : null;
}

/**
 * Pairs fault actions such as `start-partition` and `stop-partition` into time spans. Other actions get no duration.
 */
export function nemesisSpans(actions: readonly { f: string; seq: number; at: number }[]): FaultSpan[] {
  const spans: FaultSpan[] = [];
  const open = new Map<string, number>();
  for (const { f, seq, at } of actions) {
    const undone = f === 'resume' ? 'pause' : f.replace(/^stop/, 'start');
    // In Jepsen's combined nemesis, `start` restarts the processes that were killed.
    const ends = f === 'start' && open.has('kill') ? 'kill' : undone === f ? null : undone;
    if (ends !== null) {
      const index = open.get(ends);
      if (index !== undefined) spans[index] = { ...spans[index]!, to: spans[index]!.to ?? at };
    } else if (spans[open.get(f) ?? -1]?.to !== null) {
      const lasts = /^(?:start|kill$|pause$)/.test(f);
      const kind = f.includes('partition') ? 'partition' : 'fault';
      open.set(f, spans.length);
      spans.push({ kind, node: null, text: `nemesis: ${f}`, seq, from: at, to: lasts ? null : at });
    }
  }
  return spans;
}
