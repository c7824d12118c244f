/**
 * What can still come of a run, as a sample: it is played on many times from where it is, each time with other
 * latencies, until something is chosen. Latencies are changed by commands, so every future is a run like any other.
 */
import { readEvents } from '../cluster/event-log.ts';
import { outcomesOf } from './adversary.ts';
import { futureFinding } from './future-finding.ts';
import { InlineCluster, type ClusterCheckpoint } from '../host/inline.ts';
import { createRandom, nextFloat, nextInteger, type Random } from '../protocol/random.ts';
import type { Run } from '../cluster/run.ts';
import type { Finding, FuturesRequest, Job } from './job.ts';
import { startFrom } from './search/replay-path.ts';

/** When nothing has been chosen by then, nothing is, µs of virtual time, and events. */
const PATIENCE_US = 60_000_000;
const EVENTS_MAX = 30_000;
/** This share of all packets takes longer, by up to so many times what it would have taken. */
const DELAYED = 0.5;
const SLOWER = 3;

export function* futuresJob({ from, slot, futures, seed, first }: FuturesRequest): Job {
  const begun = startFrom(from.header, from);
  const [checkpoint, run] = [begun.checkpoint(), begun.run()];
  const known = learnedIn(begun, slot);
  const counts = new Map<string, number>();
  const found = new Set<string>();
  // What a random order hardly ever comes to may be possible all the same.
  if (first) for (const value of outcomesOf(begun, slot)) counts.set(value, 0);
  const progress = (done: number) => ({ done, counts: [...counts].map(([name, value]) => ({ name, value })) });
  for (let i = 0; i < futures; i++) {
    const { value, finding } = play(run, checkpoint, slot, known, createRandom(seed + i));
    counts.set(value, (counts.get(value) ?? 0) + 1);
    if (!found.has(value)) yield { type: 'finding', finding };
    found.add(value);
    yield { type: 'progress', progress: progress((i + 1) / futures) };
  }
  return { progress: progress(1), complete: true, sometimes: [] };
}

/** What somebody has learned to be chosen in the slot so far; empty: nothing, or too long ago. */
function learnedIn({ scheduler: { log } }: InlineCluster, slot: number): string {
  const events = log.since({ chunk: 0, offset: 0, seq: 0, at: 0 });
  for (const event of events === null ? [] : readEvents(events)) {
    if ((event.type === 'chosen' || event.type === 'decided') && event.slot === slot) return event.value;
  }
  return '';
}

/** Plays one future until something is chosen in the slot. `value` is empty: nothing was. */
function play(
  run: Run,
  checkpoint: ClusterCheckpoint,
  slot: number,
  known: string,
  random: Random,
): { readonly value: string; readonly finding: Finding } {
  const cluster = InlineCluster.resume(run, checkpoint, { checks: false });
  const { scheduler } = cluster;
  const { log } = scheduler;
  const limit = cluster.now + PATIENCE_US;
  const last = log.seq + EVENTS_MAX;
  let fresh = new Map<number, number>();
  for (const { packet, due } of scheduler.router.save().traffic.moving) fresh.set(packet, due - cluster.now);
  let value = known;
  let mark = log.mark();
  do {
    for (const [packet, takes] of fresh) {
      if (takes > 0 && nextFloat(random) < DELAYED)
        cluster.command({
          type: 'packet',
          packet,
          action: 'delay',
          by: nextInteger(random, 1, Math.min(600_000_000, Math.max(1, SLOWER * takes))),
        });
    }
    if (!cluster.window(limit)) break;
    fresh = new Map();
    for (const event of readEvents(log.since(mark)!)) {
      if (event.type === 'send' && event.to !== event.node) fresh.set(event.packet, event.due - event.at);
      else if (event.type === 'deliver' || event.type === 'lost' || event.type === 'held') fresh.delete(event.packet);
      else if ((event.type === 'chosen' || event.type === 'decided') && event.slot === slot && value === '')
        value = event.value;
    }
    mark = log.mark();
  } while (value === '' && log.seq < last);
  return { value, finding: futureFinding(cluster, 'decided', slot, value) };
}
