/**
 * Ordered sequential consistency (Lev-Ari, Bortnikov, Keidar and Shraer, *Composing Ordered Sequential Consistency*), which
 * ZooKeeper promises. One order must explain every answer, as for linearizability. But a local read need only follow the
 * earlier operations of its own client, so it may take effect before it was invoked.
 *
 * That is linearizability of the history with its local reads backdated, if the order also keeps each client's sequence.
 */
import { SESSIONS_PER_INCARNATION } from '#protocols/log-service/operation.ts';
import type { Call } from './history.ts';
import { changesNothing, observedValue, tookNoEffect } from './model.ts';
import { valueName } from './seen.ts';

/** Names the process that invoked an operation. A restarted client has forgotten what it saw, and so counts as another. */
export function processOf({ client, session }: Call): string {
  return `${client} ${Math.floor(session / SESSIONS_PER_INCARNATION)}`;
}

export function hasLocalReads(calls: readonly Call[]): boolean {
  return calls.some(({ isLocal }) => isLocal);
}

/**
 * Visits the invocations and replies of the answered operations in the order in which they happened.
 * @param calls may be backdated
 */
function sweep(calls: readonly Call[], invoke: (index: number) => void, reply: (index: number) => void): void {
  const requested = (index: number): number => calls[index]!.requested ?? calls[index]!.invoked;
  const answered = [...calls.keys()].filter((index) => calls[index]!.result !== null && !tookNoEffect(calls[index]!));
  const replies = answered.toSorted((a, b) => calls[a]!.returned - calls[b]!.returned);
  let next = 0;
  for (const index of answered.sort((a, b) => requested(a) - requested(b))) {
    while (calls[replies[next]!]!.returned < requested(index)) reply(replies[next++]!);
    invoke(index);
  }
}

/** When the operations that may have written a value began and ended, by `valueName`. */
function writesIn(calls: readonly Call[]): Map<string, { from: number; to: number }> {
  const commits = new Map<number, number>();
  for (const { operation, returned } of calls) {
    if (operation.type !== 'commit') continue;
    commits.set(operation.transaction, Math.max(returned, commits.get(operation.transaction) ?? 0));
  }
  const writes = new Map<string, { from: number; to: number }>();
  for (const call of calls) {
    const { operation, invoked, returned } = call;
    if (!('value' in operation) || changesNothing(call)) continue;
    const name = valueName(operation.key, operation.value);
    const { from, to } = writes.get(name) ?? { from: Infinity, to: 0 };
    const end = operation.type === 'write' ? (commits.get(operation.transaction) ?? 0) : returned;
    writes.set(name, { from: Math.min(from, invoked), to: Math.max(to, end) });
  }
  return writes;
}

/**
 * Moves each local read's invocation back to the earliest position at which it can take effect: that of the write that it
 * returned, or of the latest write that its client knew of.
 */
export function backdated(calls: readonly Call[]): readonly Call[] {
  if (!hasLocalReads(calls)) return calls;
  const writes = writesIn(calls);
  const moved = [...calls];
  const known = new Map<string, number>();
  sweep(
    calls,
    (index) => {
      const call = calls[index]!;
      if (!call.isLocal || call.operation.type !== 'get') return;
      const written = writes.get(valueName(call.operation.key, observedValue(call) ?? null))?.from ?? 0;
      const invoked = Math.min(call.invoked, Math.max(written, known.get(processOf(call)) ?? 0));
      moved[index] = { ...call, invoked, requested: call.invoked };
    },
    (index) => {
      const process = processOf(calls[index]!);
      known.set(process, Math.max(known.get(process) ?? 0, moved[index]!.invoked));
    },
  );
  return moved;
}

/** Returns for each local read the operations of its client that directly precede it, and nothing for the others. */
export function predecessorsIn(calls: readonly Call[]): (readonly number[] | undefined)[] {
  if (!hasLocalReads(calls)) return [];
  const predecessors = calls.map((): readonly number[] | undefined => undefined);
  const latest = new Map<string, readonly number[]>();
  sweep(
    calls,
    (index) => {
      if (calls[index]!.isLocal) predecessors[index] = latest.get(processOf(calls[index]!)) ?? [];
    },
    (index) => {
      const call = calls[index]!;
      const before = latest.get(processOf(call)) ?? [];
      const overlapping = before.filter((other) => calls[other]!.returned >= (call.requested ?? call.invoked));
      latest.set(processOf(call), [...overlapping, index]);
    },
  );
  return predecessors;
}

/**
 * A fast test for violations: whether a client read a value that was certainly older than one that it had written or
 * read in that key. False is inconclusive.
 */
export function goesBack(calls: readonly Call[]): boolean {
  if (!hasLocalReads(calls)) return false;
  const writes = writesIn(calls);
  /** By process and key: the earliest position at which the newest value that the process knows was written. */
  const known = new Map<string, number>();
  let found = false;
  sweep(
    calls,
    (index) => {
      const call = calls[index]!;
      if (call.operation.type !== 'get') return;
      const { key } = call.operation;
      const ended = writes.get(valueName(key, observedValue(call) ?? null))?.to ?? -1;
      found ||= ended < (known.get(`${processOf(call)} ${key}`) ?? -1);
    },
    (index) => {
      const call = calls[index]!;
      const { operation } = call;
      if (operation.type !== 'get' && operation.type !== 'put' && operation.type !== 'cas') return;
      const seen = writes.get(valueName(operation.key, observedValue(call) ?? null));
      const written = changesNothing(call) ? (seen?.from ?? -1) : call.invoked;
      const name = `${processOf(call)} ${operation.key}`;
      known.set(name, Math.max(known.get(name) ?? -1, written));
    },
  );
  return found;
}
