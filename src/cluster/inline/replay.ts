import type { JournalEntry } from '../commands/commands.ts';
import { replaySlices, slicesTo } from '../replay/replay.ts';
import type { RunPlace, Run } from '../setup/run.ts';
import type { TimeSlice } from '../scheduler/scheduler.ts';
import { InlineCluster, type InlineOptions } from './inline.ts';

/** The replay yields after this many events or, since time slices can be empty, this many slices. */
const CHUNK_EVENTS = 500;
const CHUNK_SLICES = 2000;

/**
 * Replays the remaining commands of `journal` up to `end`. Yields periodically between time slices, where the cluster
 * can be inspected.
 * @param end the final position, including the last command's events; `null` to stop right after that command
 * @returns why the run diverged, or `null` if `end` was reached exactly
 */
export function replayTo(
  cluster: InlineCluster,
  journal: readonly JournalEntry[],
  end: RunPlace | null,
): Generator<void, string | null> {
  return executeSlices(cluster, replaySlices(cluster.scheduler, journal, end));
}

export function goTo(cluster: InlineCluster, place: RunPlace): Generator<void, void> {
  return executeSlices(cluster, slicesTo(cluster.scheduler, place));
}

function* executeSlices<T>(cluster: InlineCluster, slices: Generator<TimeSlice | null, T>): Generator<void, T> {
  const { log } = cluster.scheduler;
  let paused = log.seq;
  let count = 0;
  for (;;) {
    const { done, value } = slices.next();
    if (done === true) return value;
    cluster.executeSlice(value);
    if (value !== null && log.seq - paused < CHUNK_EVENTS && ++count < CHUNK_SLICES) continue;
    paused = log.seq;
    count = 0;
    yield;
  }
}

/** Replays all commands, then runs up to `until` (µs). @throws Error if the run diverges */
export function replay(run: Run, until: number, options: InlineOptions = {}): InlineCluster {
  const cluster = new InlineCluster(run.header, options);
  const divergence = finish(replayTo(cluster, run.journal, null));
  if (divergence !== null) throw new Error(divergence);
  cluster.runUntil(until);
  return cluster;
}

export function finish<T>(steps: Generator<unknown, T>): T {
  for (;;) {
    const { done, value } = steps.next();
    if (done === true) return value;
  }
}
