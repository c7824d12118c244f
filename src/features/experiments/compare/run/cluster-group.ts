import { CommandError, isHandCommand, type Command } from '#cluster/commands/commands.ts';
import type { EarlierEvents } from '#cluster/events/frames.ts';
import { readEvents, splitEvents, type PackedEvents } from '#cluster/events/packed-events.ts';
import { checkpointsFor, type SlotCheckpoint, type SlotQuestion } from '#cluster/replay/slot-checkpoints.ts';
import type { RunPlace } from '#cluster/setup/run.ts';
import { applyEvent, forkWorld } from '#cluster/world/world.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { finish, replayTo } from '#cluster/inline/replay.ts';
import { ComparedCluster, type ClusterMoment, type ComparedStart, type SavedRun } from './cluster.ts';

/** Initial virtual time between checkpoints. */
const SPACING_US = 2_000_000;
/** Beyond this many checkpoints, every second one is dropped. */
const MOMENTS_MAX = 128;
/** Event log size: enough for the events between two frames. Older events are re-executed from a checkpoint. */
const KEEP_BYTES = 1024 * 1024;

/** Minimum virtual time between progress reports of a replay. */
const STRIDE_US = 100_000;

/** A checkpoint of all clusters; `at` is in µs. */
interface GroupCheckpoint {
  readonly at: number;
  readonly clusters: readonly ClusterMoment[];
}

export type CommandPosition = { readonly at: number; readonly seq: number };

export class ClusterGroup {
  readonly clusters: readonly ComparedCluster[];
  /** The clusters' virtual time, µs. All events before this time have run, and no others. */
  now: number;
  private moments: readonly GroupCheckpoint[];
  private spacing: number;

  private constructor(
    clusters: readonly ComparedCluster[],
    now: number,
    moments: readonly GroupCheckpoint[],
    spacing: number,
  ) {
    this.clusters = clusters;
    this.now = now;
    this.moments = moments;
    this.spacing = spacing;
  }

  static begin(starts: readonly ComparedStart[]): ClusterGroup {
    const clusters = starts.map((start) => new ComparedCluster(start, { keepBytes: KEEP_BYTES }));
    return new ClusterGroup(clusters, 0, [momentOf(clusters, 0)], SPACING_US);
  }

  /** The time of the next event in any cluster, µs; Infinity if there is none. */
  get next(): number {
    return Math.min(...this.clusters.map(({ cluster }) => cluster.scheduler.nextTime()));
  }

  /** The time of the last event in any cluster, µs. */
  get last(): number {
    return Math.max(...this.clusters.map(({ measures }) => measures.world.at));
  }

  runUntil(at: number): void {
    for (const one of this.clusters) one.runUntil(at);
    this.arrive(at);
  }

  /** Runs until `at`, with the commands that the `later` copies of these clusters were given. */
  follow(later: ClusterGroup, at: number): void {
    this.clusters.forEach((one, i) => one.replayUntil(later.clusters[i]!.cluster.scheduler.journal, at));
    this.arrive(at);
  }

  /** Replays saved runs from time 0 to their common end, and yields the share done. @throws DivergedError */
  *restore(saved: readonly SavedRun[]): Generator<number, void> {
    const end = saved[0]!.end.at;
    const stride = Math.max(STRIDE_US, Math.ceil(end / 10_000));
    for (let at = stride; at < end; at += stride) {
      this.clusters.forEach((one, i) => one.replayUntil(saved[i]!.run.journal, at));
      this.arrive(at);
      yield at / end;
    }
    this.clusters.forEach((one, i) => one.replayToEnd(saved[i]!));
    this.arrive(end);
  }

  /** Re-executes a cluster to return its last `count` events. */
  latestEvents(index: number, count: number): EarlierEvents {
    const { seq } = this.clusters[index]!.measures.world;
    const first = Math.max(0, seq - count);
    const from = this.moments[this.momentBefore(index, first)]!.clusters[index]!;
    const world = forkWorld(from.measures.world);
    const all = this.eventsBetween(index, from, { at: this.now, seq });
    return { world, events: splitEvents(all, first - all.firstSeq, (event) => applyEvent(world, event)) };
  }

  /** The virtual time of a cluster's event, µs; the present if it has not happened. */
  timeOf(index: number, seq: number): number {
    const before = this.momentBefore(index, seq);
    const next = this.moments[before + 1] ?? { at: this.now, clusters: this.clusters };
    const end = { at: next.at, seq: next.clusters[index]!.measures.world.seq };
    for (const event of readEvents(this.eventsBetween(index, this.moments[before]!.clusters[index]!, end)))
      if (event.seq === seq) return event.at;
    return this.now;
  }

  /** Returns the checkpoints of a cluster from which a question about a slot starts. */
  checkpointsFor(index: number, question: SlotQuestion): SlotCheckpoint[] {
    const { cluster } = this.clusters[index]!;
    const end = { at: cluster.now, seq: cluster.scheduler.log.seq };
    const all = this.moments.map(({ clusters }) => {
      const { checkpoint, measures, history } = clusters[index]!;
      const { world } = measures;
      return { at: checkpoint.scheduler.now, seq: world.seq, cluster: checkpoint, world, history };
    });
    const earlier = all.filter(({ seq }) => seq < end.seq);
    return checkpointsFor(earlier, cluster.run(), end, question);
  }

  private momentBefore(index: number, seq: number): number {
    return this.moments.findLastIndex(({ clusters }) => clusters[index]!.measures.world.seq <= seq);
  }

  private eventsBetween(index: number, from: ClusterMoment, end: RunPlace): PackedEvents {
    const run = this.clusters[index]!.cluster.run();
    const again = InlineCluster.resume(run, from.checkpoint, { keepBytes: Infinity });
    const mark = again.scheduler.log.mark();
    finish(replayTo(again, run.journal, end));
    return again.scheduler.log.since(mark)!;
  }

  private arrive(at: number): void {
    this.now = at;
    if (at - this.moments.at(-1)!.at < this.spacing) return;
    this.moments = [...this.moments, momentOf(this.clusters, at)];
    if (this.moments.length <= MOMENTS_MAX) return;
    this.moments = this.moments.filter((_, i) => i % 2 === 0);
    this.spacing *= 2;
  }

  /** The number of commands in each cluster's journal. */
  get commands(): readonly number[] {
    return this.clusters.map(({ cluster }) => cluster.scheduler.journal.length);
  }

  /**
   * Returns independent copies of the clusters at an earlier time.
   * @param commands each cluster's journal length, to choose among commands given at the same time
   */
  at(at: number, commands?: readonly number[]): ClusterGroup {
    const limits = commands ?? this.clusters.map(() => Infinity);
    const index = this.moments.findLastIndex(
      (moment) =>
        moment.at <= at && moment.clusters.every(({ checkpoint }, i) => checkpoint.scheduler.commands <= limits[i]!),
    );
    const clusters = this.clusters.map((one, i) =>
      restoreCluster(one, this.moments[index]!.clusters[i]!, at, limits[i]!),
    );
    return new ClusterGroup(clusters, at, this.moments.slice(0, index + 1), this.spacing);
  }

  /** The time of the first command after `at`, µs; Infinity if there is none. */
  commandAfter(at: number): number {
    return Math.min(
      ...this.clusters.map(({ cluster }) => cluster.scheduler.journal.find((entry) => entry.at > at)?.at ?? Infinity),
    );
  }

  /** @throws CommandError, leaving the cluster unchanged. */
  command(index: number, command: Command): CommandPosition {
    if (isHandCommand(command))
      throw new CommandError('compared clusters share one clock, so none can be played By hand');
    const one = this.clusters[index]!;
    const place = one.cluster.command(command);
    one.takeEvents();
    return place;
  }
}

function momentOf(clusters: readonly ComparedCluster[], at: number): GroupCheckpoint {
  return { at, clusters: clusters.map((one) => one.checkpoint()) };
}

function restoreCluster(
  { start, cluster: { scheduler } }: ComparedCluster,
  from: ClusterMoment,
  at: number,
  commands: number,
): ComparedCluster {
  const { journal } = scheduler;
  const one = new ComparedCluster(start, { keepBytes: KEEP_BYTES }, { ...from, journal });
  one.replayUntil(journal.slice(0, commands), at);
  return one;
}
