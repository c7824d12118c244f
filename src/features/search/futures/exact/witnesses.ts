/** Confirms an outcome of the exact analysis by playing a witness schedule to it on the engine. */
import type { InlineCluster } from '#cluster/inline/inline.ts';
import { isClient, type NodeId } from '#protocols/kit/protocol.ts';
import type { RunMoment } from '../moment.ts';
import { clearNodeFaults, settleConnections } from '../../explore/replay-path.ts';
import { STEP_GAP_US, type Witness } from '../trials.ts';
import { isSameOutcome, subjectOf, type ExactOutcome } from './analysis.ts';
import { playSchedule } from './driver.ts';

/** An analysis often lists the same outcome for several servers. Those schedules fail or succeed together. */
const SCHEDULES_MAX = 12;

/** Returns a continuation of the run in which an undecided slot gets the outcome; null if none of its schedules played. */
export function exactWitness(moment: RunMoment, slot: number, outcome: ExactOutcome): Witness | null {
  return new Witnesses(moment, slot).to(outcome)[0] ?? null;
}

/** A clause that says why no schedule to an outcome played. */
export function whyUnplayed({ cluster }: RunMoment, outcome: ExactOutcome | undefined): string {
  const { protocol, actors } = cluster.scheduler;
  return outcome?.free === true && protocol.propose === null && !actors.some(isClient)
    ? 'a new command could win here, but the run has no client to request one; start it with "clients: 1"'
    : 'the quorums allow an outcome to which no schedule could be played';
}

export class Witnesses {
  readonly #moment: RunMoment;
  readonly #slot: number;
  readonly #starts = new Map<boolean, RunMoment>();

  constructor(moment: RunMoment, slot: number) {
    this.#moment = moment;
    this.#slot = slot;
  }

  /**
   * Returns the continuations that show an outcome to be possible, or none. A `free` outcome is shown by one in which a
   * new request wins, or else by two that create different entries.
   */
  to(outcome: ExactOutcome): readonly Witness[] {
    const created: Witness[] = [];
    for (const witness of this.#play(outcome)) {
      if (outcome.free ? witness.free : isSameOutcome({ ...witness, free: false }, outcome)) return [witness];
      if (!outcome.free || !this.#isNew(witness) || created.some((one) => isSameOutcome(one, witness))) continue;
      if (created.push(witness) === 2) break;
    }
    return created;
  }

  #isNew({ entry }: Witness): boolean {
    const held = this.#moment.world.votes?.log?.slots.get(this.#slot) ?? [];
    return entry !== null && !held.some(({ rank }) => rank.round === entry.round);
  }

  *#play(outcome: ExactOutcome): Generator<Witness> {
    const { cluster } = this.#moment;
    const isAnyBlocked = cluster.scheduler.actors.some((node) => cluster.readyAt(node) > cluster.now);
    for (const waits of [true, false]) {
      if (!waits && !isAnyBlocked && this.#savingOnRelease().length === 0) return;
      const start = this.#start(waits);
      const [decided] = start.decided(this.#slot);
      if (decided !== undefined) {
        yield { ...decided, future: start, free: false };
        continue;
      }
      // Waiting or crashing has changed the state, so the schedules come from a new analysis.
      const subject = subjectOf(start);
      const analysis = 'outside' in subject ? subject : subject.kit.analyse(subject.clusterStates[0]!, this.#slot);
      if ('outside' in analysis) continue;
      const alike = analysis.outcomes.filter((one) => isSameOutcome(one, outcome));
      // Try each outcome's last schedule after all the others, as it is the longest.
      const schedules = alike
        .flatMap(({ schedules: own }) => own.map((schedule, i) => ({ schedule, order: i - own.length })))
        .sort((a, b) => a.order - b.order);
      for (const { schedule } of schedules.slice(0, SCHEDULES_MAX)) {
        const witness = playSchedule(start, this.#slot, schedule);
        if (witness !== null) yield witness;
      }
    }
  }

  /** The servers that save as soon as By hand ends, such as a proposer whose own acceptor then votes at once. */
  #savingOnRelease(): NodeId[] {
    const { cluster } = this.#moment;
    if (cluster.scheduler.hand === null) return [];
    const released = this.#start(true).cluster;
    return cluster.scheduler.servers.filter(
      (node) => JSON.stringify(cluster.stored(node)) !== JSON.stringify(released.stored(node)),
    );
  }

  /** @param waits whether frozen and saving servers get the time to finish; otherwise they crash */
  #start(waits: boolean): RunMoment {
    const known = this.#starts.get(waits);
    if (known !== undefined) return known;
    const start = this.#moment.copy();
    for (const node of waits ? [] : this.#savingOnRelease())
      start.cluster.command({ type: 'crash', node, point: 'now' });
    start.cluster.letRun();
    takeControl(start.cluster, waits);
    this.#starts.set(waits, start);
    return start;
  }
}

function takeControl(cluster: InlineCluster, waits: boolean): void {
  const { scheduler } = cluster;
  const { router, actors } = scheduler;
  if (scheduler.header.transport === 'tcp') {
    // Heal before holding, or the packets that TCP has queued at a cut would be dropped.
    if (router.groups.length > 1) cluster.command({ type: 'partition', groups: [[...actors]] });
    if (router.save().reach.cuts.length > 0) cluster.command({ type: 'mend' });
  }
  for (const node of actors) {
    if (cluster.readyAt(node) > cluster.now && (!waits || isClient(node)))
      cluster.command({ type: 'crash', node, point: 'now' });
    clearNodeFaults(cluster, node);
  }
  settleConnections(cluster);
  cluster.runUntil(Math.max(cluster.now, ...actors.map((node) => cluster.readyAt(node))) + STEP_GAP_US);
}
