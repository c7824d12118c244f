/**
 * The timing of a state machine that has its own file, like etcd's (`backend.run` in server/mvcc/backend/backend.go).
 * A periodic timer commits the file if it has changed, and restarts when the commit ends. The commit locks out reads and
 * writes, so results wait. Recovery uses the log, so the file's contents are not modelled.
 */
import type { Effect } from '#protocols/kit/protocol.ts';

/** bbolt syncs the changed pages, and then the meta page. */
const SYNCS_PER_COMMIT = 2;

type Send = Extract<Effect<unknown>, { type: 'send' }>;

export interface Backend {
  /** The start and end of the latest commit, which may still lie ahead, µs. */
  readonly from: number;
  readonly until: number;
  /** Whether entries were applied during that commit, which need another. */
  readonly isDirty: boolean;
  /** The results that wait, and when they may leave, µs. */
  readonly results: readonly { readonly send: Send; readonly due: number }[];
}

export const IDLE_BACKEND: Backend = { from: 0, until: 0, isDirty: false, results: [] };

/** All in µs. */
interface Times {
  readonly now: number;
  readonly interval: number;
  readonly sync: number;
}

/** Notes that the state machine has changed. */
export function afterApply(given: Backend, times: Times): Backend {
  const backend = advanced(given, times);
  const { now, interval, sync } = times;
  if (now < backend.from) return backend;
  if (now < backend.until) return { ...backend, isDirty: true };
  return committing(backend, now + interval - ((now - backend.until) % interval), sync);
}

/** Holds a result back until the running commit ends. Returns `null` if none is running. */
export function withResult(given: Backend, send: Send, times: Times): Backend | null {
  const backend = advanced(given, times);
  const { from, until, results } = backend;
  return from <= times.now && times.now < until ? { ...backend, results: [...results, { send, due: until }] } : null;
}

export function resultsDue({ results }: Backend): number {
  return results.length === 0 ? Infinity : results[0]!.due;
}

function advanced(backend: Backend, { now, interval, sync }: Times): Backend {
  return backend.isDirty && backend.until <= now ? committing(backend, backend.until + interval, sync) : backend;
}

function committing(backend: Backend, from: number, sync: number): Backend {
  return { ...backend, from, until: from + SYNCS_PER_COMMIT * sync, isDirty: false };
}
