/** A question about the future has the same answer from the replayer's checkpoints as from the run's first event. */
import { describe, expect, it, vi } from 'vitest';
import { CommandError } from '#cluster/commands/commands.ts';
import { EventLog, readEvents } from '#cluster/events/event-log.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { finish, replayTo } from '#cluster/inline/replay.ts';
import { Replayer } from '#cluster/replayer/replayer.ts';
import type { Run, RunHeader, RunPlace } from '#cluster/setup/run.ts';
import { runUpTo } from '#cluster/world/place.ts';
import { ClusterGroup } from '#features/experiments/compare/run/cluster-group.ts';
import { sampleFuzzRun } from '#features/fuzz/fuzz-run.ts';
import { forecastRequest } from '#features/search/futures/forecast.ts';
import { checkpointOf, PathReplayError, withSlotHistory } from '#features/search/explore/replay-path.ts';
import { RunMoment } from '#features/search/futures/moment.ts';
import type { RunPrefix, SearchRequest } from '#features/search/job.ts';
import { searchJob } from '#features/search/search-job.ts';
import { mutantsOf, protocolOf, protocols } from '#protocols/kits.ts';
import { explorableHere } from '#protocols/proofs.ts';
import { defaultRun } from '#scenario/default-run.ts';
import { createRandom, nextFloat, nextInteger, nextItem, type Random } from '#util/random.ts';
import { Refusal } from '#util/refusal.ts';
import { breadth } from '#test/support/breadth.ts';
import { runJobInline } from '#test/support/jobs.ts';
import { drawSteps, withTrace } from '#test/support/random/random-trace.ts';
import { SLOW } from '#test/support/tiers.ts';
import { headerWith } from '#test/support/trace.ts';

const SEEDS = Array.from({ length: breadth(1, 2) }, (_, i) => i + 1);
const EVENTS = breadth(600, 1200);
const QUESTIONS = breadth(2, 3);
const STATES_MAX = 100;

/** `times` has the time of each event. */
type Ended = Run & { readonly end: RunPlace; readonly times: readonly number[] };
type Question = SearchRequest['type'];

const endOf = ({ scheduler: { now, log } }: InlineCluster): RunPlace => ({ at: now, seq: log.seq });

/** Plays on, while the replayer follows in batches that end anywhere, as those of a paused run do. */
function played(
  cluster: InlineCluster,
  replayer: Replayer,
  random: Random,
  events: number,
  times: number[] = [],
): Ended {
  const { log, journal } = cluster.scheduler;
  for (let last = log.seq + events, hasMore = true; hasMore && log.seq < last;) {
    const mark = log.mark();
    for (let steps = nextInteger(random, 1, 30); steps > 0; steps--) hasMore = cluster.step();
    if (nextFloat(random) < 0.5) cluster.runUntil(cluster.now + nextInteger(random, 1, 50_000));
    const [{ digest }, batch] = [cluster, log.since(mark)!];
    for (const { seq, at } of readEvents(batch)) times[seq] = at;
    replayer.follow({ from: 0, entries: journal, events: batch, end: endOf(cluster), digest, total: log.seq });
  }
  return { ...cluster.run(), end: endOf(cluster), times };
}

function followed(header: RunHeader, random: Random) {
  const replayer = new Replayer({ protocolOf, spacing: nextItem(random, [5, 20, 60]) });
  finish(replayer.load({ header, journal: [] }, null, 1, null));
  return { replayer, run: played(new InlineCluster(header), replayer, random, EVENTS) };
}

/** Loads a branch that leaves the run in its middle, by a crash or a restart. */
function branched(run: Ended, replayer: Replayer, random: Random): Ended {
  const { end } = replayer.checkpointAt(run.end.seq >> 1);
  const cluster = new InlineCluster(run.header);
  finish(replayTo(cluster, runUpTo(run, end).journal, end));
  const node = nextItem(random, cluster.scheduler.servers);
  try {
    const { up } = cluster.scheduler.stateOf(node);
    cluster.command(up ? { type: 'crash', node, point: 'now' } : { type: 'restart', node, disk: 'kept' });
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
  }
  finish(replayer.load(cluster.run(), endOf(cluster), 2, null));
  const { log } = cluster.scheduler;
  const times = [...readEvents(log.since(log.firstMark)!)].map(({ at }) => at);
  return played(cluster, replayer, random, EVENTS / 2, times);
}

function answerOf(type: Question, from: RunPrefix, slot: number): unknown {
  const request = { type, protocol: from.header.protocol, from, slot, statesMax: STATES_MAX, steps: 2 };
  try {
    const { findings, result } = runJobInline(
      searchJob(type === 'explore' ? forecastRequest(from, slot, 10 * STATES_MAX) : (request as SearchRequest)),
    );
    // The size of the search's tables, and the situations that it has come by, are no part of the answer.
    const counts = result.progress.counts.filter(({ name }) => name !== 'bytes');
    return { findings, result: { ...result, progress: counts, sometimes: [] } };
  } catch (error) {
    if (!(error instanceof Refusal || error instanceof PathReplayError)) throw error;
    return error.message;
  }
}

function withCheckpoints(from: RunPrefix, replayer: Replayer, type: Question, slot: number): RunPrefix {
  return { ...from, checkpoints: structuredClone(replayer.checkpointsFor(from, from.end!, { type, slot })) };
}

/** Asks at random events, mostly about the slots around the latest decision. @returns how many had checkpoints */
function compareAnswers(run: Ended, replayer: Replayer, random: Random, count = QUESTIONS): number {
  let shortened = 0;
  for (let asked = 0; asked < count; asked++) {
    const seq = asked === 0 ? run.end.seq : nextInteger(random, run.end.seq >> 2, run.end.seq);
    const from = { ...runUpTo(run, { at: run.times[seq - 1]!, seq }), settled: true };
    const latest = Math.max(0, ...RunMoment.at(from).world.chosen.keys());
    const slot = Math.max(1, nextItem(random, [latest, latest + 1, latest + 1, nextInteger(random, 0, latest + 2)]));
    const questions: [Question, number][] = [
      ['outlook', slot],
      ['decision', Math.min(slot, latest || 1)],
    ];
    if (asked === 0) questions.push(['outlook', latest || 1]);
    if (explorableHere.includes(run.header.protocol)) questions.push(['explore', nextItem(random, [slot, slot, 0])]);
    if (asked === 2) questions.push(['adversary', latest + 1]);
    for (const [type, about] of questions) {
      const near = withCheckpoints(from, replayer, type, about);
      expect(answerOf(type, near, about), `${type} of slot ${about} after ${seq} events`).toEqual(
        answerOf(type, from, about),
      );
      if (near.checkpoints!.length > 0) shortened++;
    }
  }
  return shortened;
}

/** Returns the first fuzzed run from a seed on that has few servers, because larger searches take minutes. */
function fuzzed(protocol: string, mutant: string | null, seed: number): RunHeader {
  for (let next = seed * 100; ; next++) {
    const { header } = sampleFuzzRun({ protocol, mutant, plan: seed % 2 === 0 ? 'full' : 'basic' }, next);
    if (header.nodes.length > 3 || header.nodes.length === 1) continue;
    // A run that falls idle at once has no checkpoint to start from.
    const trial = new InlineCluster(header);
    trial.runEvents(EVENTS / 4);
    if (trial.scheduler.log.seq >= EVENTS / 4) return header;
  }
}

const HEADERS: Record<string, (protocol: string, seed: number) => RunHeader> = {
  faults: (protocol, seed) => fuzzed(protocol, null, seed),
  'a mutant': (protocol, seed) => fuzzed(protocol, nextItem(createRandom(seed), mutantsOf(protocol)).name, seed),
  'steps By hand': (protocol, seed) => {
    const header = headerWith({ protocol, seed, ...(seed % 3 === 2 && { transport: 'tcp' }) });
    return withTrace(header, drawSteps(header), seed % 2 === 0);
  },
};

describe.each(protocols)('in $title', ({ name: protocol }) => {
  for (const [kind, headerOf] of Object.entries(HEADERS))
    it.each(SEEDS)(`checkpoints change no answer in a run with ${kind}, or in its branch: seed %i`, SLOW, (seed) => {
      const random = createRandom(seed);
      const { run, replayer } = followed(headerOf(protocol, seed), random);
      expect(compareAnswers(run, replayer, random)).toBeGreaterThan(0);
      const branch = branched(run, replayer, random);
      expect(compareAnswers(branch, replayer, random)).toBeGreaterThan(0);
      // A branch switch can overtake a question, so the replayer may hold another branch.
      compareAnswers(run, replayer, random, 1);
    });

  it('checkpoints change no answer in a compared cluster, also in its past', SLOW, () => {
    const { header } = defaultRun({ protocol, nodes: 3 }, 1);
    const live = ClusterGroup.begin([{ title: '', header, expected: null }]);
    for (let at = 0; at <= 30_000_000; at += 500_000) live.runUntil(at);
    for (const group of [live, live.at(21_200_000)]) {
      const { cluster, measures } = group.clusters[0]!;
      const from = { ...cluster.run(), end: endOf(cluster), settled: true };
      const latest = Math.max(...measures.world.chosen.keys());
      for (const [type, slot] of [
        ['decision', latest],
        ['outlook', latest + 1],
      ] as const) {
        const checkpoints = structuredClone(group.checkpointsFor(0, { type, slot }));
        expect(checkpoints[0]!.past).not.toBeNull();
        expect(answerOf(type, { ...from, checkpoints }, slot)).toEqual(answerOf(type, from, slot));
      }
    }
  });

  it('a question at the end of a run 25 times as long replays at most twice the events', SLOW, () => {
    const [short, long] = [700, 17_500].map((events) => costsAfter(protocol, events));
    for (const [question, cost] of long!.entries()) {
      expect(cost).toBeGreaterThan(0);
      expect(cost).toBeLessThanOrEqual(2 * short![question]!);
    }
  });
});

it('the forecast finds the same disagreement from a checkpoint, when a majority has lost its disks', SLOW, () => {
  const cluster = new InlineCluster(defaultRun({ protocol: 'paxos', nodes: 3 }, 1).header);
  cluster.runUntil(100_000_000);
  const slot = cluster.scheduler.slotNext - 1;
  cluster.command({ type: 'client', settings: { enabled: false } });
  for (const node of [1, 2]) cluster.command({ type: 'crash', node, point: 'now' });
  cluster.runUntil(110_000_000);
  for (const node of [1, 2]) cluster.command({ type: 'restart', node, disk: 'erased' });
  cluster.runUntil(cluster.now + 1);
  const from = { ...cluster.run(), end: endOf(cluster), settled: true };
  const replayer = new Replayer({ protocolOf, spacing: 1 });
  finish(replayer.load(from, from.end, 1, null));
  const near = withCheckpoints(from, replayer, 'explore', slot);
  expect(from.end.seq - checkpointOf(withSlotHistory(near))!.seq).toBeLessThan(from.end.seq / 2);
  const [found, expected] = [near, from].map((one) => runJobInline(searchJob(forecastRequest(one, slot, 50_000))));
  expect(found!.findings[0]!.violation.check).toBe('Agreement');
  expect(found!.findings).toEqual(expected!.findings);
});

// Two-phase commit has no votes to count, and aborts a transaction that stalls.
describe.each(protocols.filter(({ votes }) => votes !== undefined))('after a long stall in $title', ({ name }) => {
  it('a question about the stalled slot replays only the end of the stall, with the same answer', SLOW, () => {
    const { cluster, slot } = stalled(name);
    const replayer = new Replayer({ protocolOf, spacing: 1 });
    const ask = (type: Question): void => {
      const from = { ...cluster.run(), end: endOf(cluster), settled: true };
      finish(replayer.load(from, from.end, 1, null));
      const near = withCheckpoints(from, replayer, type, slot);
      const start = checkpointOf(withSlotHistory(near));
      expect(from.end.seq - start!.seq, type).toBeLessThan(1500);
      expect(answerOf(type, near, slot), type).toEqual(answerOf(type, from, slot));
    };
    ask('outlook');
    ask('adversary');
    if (protocolOf(cluster.scheduler.header).votes!.log) ask('explore');
    cluster.command({ type: 'partition', groups: [[...cluster.scheduler.actors]] });
    while (cluster.scheduler.slotNext <= slot) cluster.step();
    ask('decision');
  });
});

/** Returns a run that loses every packet from the first vote in a slot on, for 4,000 events. */
function stalled(protocol: string): { cluster: InlineCluster; slot: number } {
  const start = new InlineCluster(defaultRun({ protocol, nodes: 5 }, 1).header);
  start.runUntil(22_000_000);
  const moment = RunMoment.at({ ...start.run(), end: endOf(start) });
  const { cluster } = moment;
  const slot = Math.max(...moment.world.chosen.keys()) + 1;
  while (!(moment.world.votes!.log ?? moment.world.votes!).slots.has(slot)) cluster.step();
  cluster.command({ type: 'partition', groups: cluster.scheduler.actors.map((node) => [node]) });
  cluster.runEvents(4000);
  expect(moment.decided(slot)).toEqual([]);
  return { cluster, slot };
}

/** Returns how many events each question replays, summed over moments near the end of a run. */
function costsAfter(protocol: string, events: number): number[] {
  const cluster = new InlineCluster(defaultRun({ protocol, nodes: 3 }, 1).header);
  const replayer = new Replayer({ protocolOf, spacing: 1 });
  const costs = [0, 0, 0];
  cluster.runEvents(events);
  for (let moments = 0; moments < 5; moments++) {
    // The cost varies with the distance to the last checkpoint, and with what the servers are doing.
    cluster.runEvents(110);
    const from = { ...cluster.run(), end: endOf(cluster), settled: true };
    // The run has gone on a little, so its present is of no use.
    cluster.step();
    finish(replayer.load(cluster.run(), endOf(cluster), 1, null));
    const latest = Math.max(...replayer.checkpointAt(from.end.seq).world.chosen.keys());
    const questions: [Question, number][] = [
      ['decision', latest],
      ['outlook', latest],
      ['outlook', latest + 1],
    ];
    for (const [index, [type, slot]] of questions.entries())
      costs[index]! += eventsReplayedBy(from.end, () =>
        expect(answerOf(type, withCheckpoints(from, replayer, type, slot), slot)).toHaveProperty(
          'result.complete',
          true,
        ),
      );
  }
  return costs;
}

/** Events after `end` belong to the futures that are tried. Those can grow with the run, as a restart reads a disk. */
function eventsReplayedBy(end: RunPlace, work: () => void): number {
  const written = EventLog.prototype.end;
  let count = 0;
  const spy = vi.spyOn(EventLog.prototype, 'end').mockImplementation(function (this: EventLog) {
    if (this.seq < end.seq) count++;
    written.call(this);
  });
  try {
    work();
    return count;
  } finally {
    spy.mockRestore();
  }
}
