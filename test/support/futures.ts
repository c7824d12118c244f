import { CommandError, type Command } from '#cluster/commands/commands.ts';
import type { RunEvent } from '#cluster/events/events.ts';
import type { RunHeader } from '#cluster/setup/run.ts';
import type { FutureAnswer } from '#features/search/futures/answer.ts';
import { OUTLOOK_STATES_MAX } from '#features/search/futures/can-change.ts';
import { HEALTHY_NETWORK } from '#features/fuzz/healing.ts';
import type { RunPrefix, Finding } from '#features/search/job.ts';
import { jobOf } from '#features/fuzz/plan.ts';
import { InlineCluster, type ClusterCheckpoint } from '#cluster/inline/inline.ts';
import { finish, replayTo } from '#cluster/inline/replay.ts';
import { readEvents } from '#cluster/events/event-log.ts';
import { isClient } from '#protocols/kit/protocol.ts';
import { nextFloat, nextInteger, nextItem, type Random } from '#util/random.ts';
import { runJobInline } from './jobs.ts';

const TURNS = 14;
const TURN_EVENTS_MAX = 150;

/** A scripted run after all events up to `at`, µs. */
export function momentOf(header: RunHeader, at: number): RunPrefix {
  const cluster = new InlineCluster(header);
  cluster.runUntil(at + 1);
  return { ...cluster.run(), end: { at: cluster.now, seq: cluster.scheduler.log.seq }, settled: true };
}

export function answerAt(
  from: RunPrefix,
  slot: number,
  statesMax = OUTLOOK_STATES_MAX,
): FutureAnswer & { readonly futures: readonly Finding[] } {
  const { result, findings } = runJobInline(
    jobOf({ type: 'outlook', protocol: from.header.protocol, from, slot, statesMax }),
  );
  return { ...result.answer!, futures: findings };
}

/** Replays a found continuation from its first event, as the window does to open it. */
export function opened({ run, end }: Finding): InlineCluster {
  const cluster = new InlineCluster(run.header);
  const divergence = finish(replayTo(cluster, run.journal, end));
  if (divergence !== null) throw new Error(divergence);
  return cluster;
}

/**
 * Continues a copy of a cluster, without its script, under partitions, crashes, restarts, elections and new requests.
 * Disks keep their data.
 * @returns the values that nodes learn in the slot
 */
export function randomFuture(from: InlineCluster, slot: number, random: Random): readonly string[] {
  const cluster = unscriptedCopy(from);
  const { scheduler } = cluster;
  const { log, protocol } = scheduler;
  const mark = log.mark();
  const attempt = (command: Command): void => {
    try {
      cluster.command(command);
    } catch (error) {
      if (!(error instanceof CommandError)) throw error;
    }
  };
  attempt({ type: 'by-hand', on: false });
  attempt({ type: 'hold', on: false });
  attempt({ type: 'mend' });
  attempt({ type: 'network', settings: HEALTHY_NETWORK });
  // Uniform faults rarely let a new leader win, so the first half of the turns favours one server and keeps the leaders
  // down.
  const rival = nextItem(random, scheduler.servers);
  const leaders = [...from.views].flatMap(([node, { leading }]) => (leading && node !== rival ? node : []));
  for (let turn = 0; turn < TURNS; turn++) {
    const { servers, actors } = scheduler;
    const isEarly = turn < TURNS / 2;
    const node = isEarly ? rival : nextItem(random, servers);
    if (turn % 3 === 0) {
      const apart = servers.filter(() => nextFloat(random) < (isEarly ? 0.15 : 0.35));
      const groups = [actors.filter((one) => !apart.includes(one)), apart];
      attempt({ type: 'partition', groups: groups.filter(({ length }) => length > 0) });
    }
    for (const one of servers) {
      const staysDown = isEarly && leaders.includes(one);
      if (staysDown || nextFloat(random) < 0.1) attempt({ type: 'crash', node: one, point: 'now' });
      if (!staysDown && nextFloat(random) < 0.7) attempt({ type: 'restart', node: one, disk: 'kept' });
    }
    const value = `late ${turn}`;
    const client = actors.find(isClient);
    if (protocol.propose !== null) attempt({ type: 'propose', node, value, slot });
    else if (client === undefined || nextFloat(random) < 0.7)
      attempt({ type: 'request', node, request: { type: 'campaign' } });
    else
      attempt({
        type: 'request',
        node: client,
        request: { type: 'operate', operation: { type: 'put', key: 'x', value } },
      });
    const limit = cluster.now + nextInteger(random, 10_000, nextItem(random, [100_000, 3_000_000]));
    for (const last = log.seq + TURN_EVENTS_MAX; log.seq < last && cluster.runNextSlice(limit););
  }
  return learnedIn(readEvents(log.since(mark)!), slot);
}

export function unscriptedCopy(from: InlineCluster): InlineCluster {
  const { header, journal } = from.run();
  return InlineCluster.resume({ header: { ...header, script: [] }, journal }, unscripted(from), { checks: false });
}

function unscripted(cluster: InlineCluster): ClusterCheckpoint {
  const checkpoint = cluster.checkpoint();
  const script = { timedDone: 0, conditionalDone: 0, occurred: 0, dueAt: null, observed: null };
  return { ...checkpoint, scheduler: { ...checkpoint.scheduler, script } };
}

export function learnedIn(events: Iterable<RunEvent>, slot: number): readonly string[] {
  const values = new Set<string>();
  for (const event of events) {
    if ((event.type === 'chosen' || event.type === 'decided') && event.slot === slot) values.add(event.value);
  }
  return [...values];
}
