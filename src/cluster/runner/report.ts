/** By hand, a node ends each batch with what the scheduler needs in order to judge the next step. */
import { STEP_REPORT } from '../scheduler/batch.ts';
import type { StandingReader } from '#protocols/kit/trace.ts';
import type { Writer } from '#util/codec.ts';
import type { TimerChange } from './timers.ts';

/** The entries of a node's standing that a batch can change, and their JSON before it. */
export interface WatchedEntries {
  readonly read: StandingReader;
  readonly before: ReadonlyMap<string, string>;
}

export const UNWATCHED: WatchedEntries = { read: () => ({}), before: new Map() };

export function textsOf(read: StandingReader): Map<string, string> {
  return new Map(Object.entries(read()).map(([key, value]) => [key, JSON.stringify(value)]));
}

/** @param isFirst whether the timers replace those reported earlier */
export function writeReport(out: Writer, isFirst: boolean, timers: readonly TimerChange[], watched: WatchedEntries) {
  const { before } = watched;
  const after = textsOf(watched.read);
  const changed = [...new Set([...before.keys(), ...after.keys()])].filter((key) => before.get(key) !== after.get(key));
  out.byte(STEP_REPORT);
  out.uint(0);
  out.byte(Number(isFirst));
  out.uint(timers.length);
  for (const { name, isSet } of timers) {
    out.text(name);
    out.byte(Number(isSet));
  }
  out.uint(changed.length);
  for (const key of changed) {
    out.text(key);
    out.text(after.get(key) ?? 'null');
  }
}
