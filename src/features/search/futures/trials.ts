/**
 * Directed simulations on the real engine. Each trial favours one server: it times out until the slot is decided, and
 * at first hears only the quorum with the oldest votes, which is least likely to overrule it. Unlike the state search,
 * trials handle several elections, restarts, membership changes and any number of servers.
 */
import type { Command } from '#cluster/commands/commands.ts';
import { readerOf } from '#cluster/world/votes.ts';
import { FRESH_VALUE } from '#protocols/kit/proofs/exact.ts';
import { isClient, type NodeId } from '#protocols/kit/protocol.ts';
import { isQuorum } from '#protocols/kit/votes/quorum.ts';
import { compareRanks } from '#protocols/kit/votes/rank.ts';
import { outlookOf } from '#protocols/proofs.ts';
import type { Decided, RunMoment } from './moment.ts';
import { clearNodeFaults, deliverablePackets, settleConnections, takeOverNetwork } from '../explore/replay-path.ts';

/** Rounds of timeouts before one more server joins the group. */
const ROUNDS = 5;
/** Deliveries, timeouts and requests in one trial. */
export const TRIAL_STEPS_MAX = 600;
/** Virtual time between two steps, µs: too short for timers, or the timed commands of a scenario, to interfere. */
export const STEP_GAP_US = 4;

/** A continuation of the run that decides a new outcome in the slot. */
export interface Witness extends Decided {
  readonly future: RunMoment;
  /** Whether `value` is a placeholder for any value requested next. */
  readonly free: boolean;
}

interface TrialSchedule {
  readonly favourite: NodeId;
  /** Whether the group restarts first, which drops its leader, leases and packets in flight. */
  readonly restarts: boolean;
  /** Whether a new value may be requested. */
  readonly requests: boolean;
}

/**
 * Yields the result of each trial, or null if it decided nothing new.
 * @param requests whether new values may be requested
 * @throws Refusal if the protocol does not support this search
 */
export function* trials(moment: RunMoment, slot: number, requests: boolean): Generator<Witness | null> {
  const servers = oldestVotesFirst(moment, slot);
  for (const restarts of [false, true]) {
    for (const favourite of servers)
      yield new DirectedTrial(moment, slot, { favourite, restarts, requests }).play(servers);
  }
}

/** Sorts the servers by their vote in the slot or, for a log, by their last entry. */
function oldestVotesFirst({ cluster, world }: RunMoment, slot: number): readonly NodeId[] {
  const reader = readerOf(world.protocol);
  const { servers } = cluster.scheduler;
  if (reader === null) return servers;
  const latest = servers.map((node) => {
    let last = { node, slot: 0, rank: { round: 0, node: 0 } };
    for (const record of cluster.stored(node)) {
      const at = reader.slotOf(record);
      const vote = (reader.log === undefined ? at === slot : at > last.slot) ? reader.voteOf(record) : null;
      if (vote !== null) last = { node, slot: at, rank: vote.rank };
    }
    return last;
  });
  return latest.sort((a, b) => compareRanks(a.rank, b.rank) || a.slot - b.slot).map(({ node }) => node);
}

class DirectedTrial {
  readonly #future: RunMoment;
  readonly #slot: number;
  readonly #schedule: TrialSchedule;
  readonly #before: number;
  readonly #group: NodeId[] = [];
  /** The packets that this trial must not deliver, or has already delivered. */
  readonly #spent = new Set<number>();
  #steps = 0;
  #requested = false;

  constructor(moment: RunMoment, slot: number, schedule: TrialSchedule) {
    this.#future = moment.fork();
    this.#slot = slot;
    this.#schedule = schedule;
    this.#before = moment.decided(slot).length;
  }

  /** The servers join the group in the given order. */
  play(servers: readonly NodeId[]): Witness | null {
    const future = this.#future;
    const { favourite, restarts } = this.#schedule;
    settleConnections(future.cluster);
    if (restarts) for (const { packet } of deliverablePackets(future.cluster)) this.#spent.add(packet);
    for (const node of new Set([favourite, ...servers])) {
      if (this.#isOver) break;
      this.#admit(node);
      if (this.#group.length < servers.length && !this.#hasQuorum) continue;
      for (let round = 0; round < ROUNDS && !this.#isOver; round++) this.#round();
    }
    const found = future.decided(this.#slot)[this.#before];
    return found === undefined
      ? null
      : { ...found, future, free: this.#requested && found.value.includes(FRESH_VALUE) };
  }

  get #isOver(): boolean {
    return this.#steps >= TRIAL_STEPS_MAX || this.#future.decided(this.#slot).length > this.#before;
  }

  get #hasQuorum(): boolean {
    const { votes } = this.#future.world;
    return votes !== null && votes.electorates.some(({ nodes }) => isQuorum(votes.quorums, 1, nodes, this.#group));
  }

  /** Adds a server to the group, and clears its clock and disk faults. */
  #admit(node: NodeId): void {
    const { cluster } = this.#future;
    this.#group.push(node);
    if (!cluster.scheduler.servers.includes(node)) return;
    const state = cluster.scheduler.stateOf(node);
    if (state.up && this.#schedule.restarts) cluster.command({ type: 'crash', node, point: 'now' });
    clearNodeFaults(cluster, node);
    cluster.runUntil(Math.max(cluster.now, cluster.readyAt(node)) + STEP_GAP_US);
  }

  #round(): void {
    const future = this.#future;
    const { favourite, requests } = this.#schedule;
    // A scenario's conditional commands still fire during a trial, so undo their partitions and crashes.
    takeOverNetwork(future.cluster);
    for (const node of this.#group) {
      if (future.world.nodes.get(node)?.up === false) this.#step({ type: 'restart', node, disk: 'kept' });
    }
    this.#deliver();
    if (requests) this.#request();
    const outlook = outlookOf(future.world.protocol);
    const timeouts = outlook.timeouts(this.#slot);
    for (const timer of timeouts.group) this.#fire(this.#group, timer);
    for (const timer of timeouts.favourite) this.#fire([favourite], timer);
    const { nodes, terms } = future.world;
    const leads = terms.some(({ node, until }) => node === favourite && until === null);
    if (outlook.campaign === undefined || leads || nodes.get(favourite)?.up !== true) return;
    this.#step({ type: 'request', node: favourite, request: outlook.campaign });
    this.#deliver();
  }

  #fire(nodes: readonly NodeId[], timer: string): void {
    for (const node of nodes) {
      if (this.#future.world.nodes.get(node)?.timers.has(timer)) this.#step({ type: 'fire', node, timer });
    }
    this.#deliver();
  }

  #deliver(): void {
    const group = this.#group;
    while (!this.#isOver) {
      const due = deliverablePackets(this.#future.cluster).filter(
        ({ packet, from, to }) =>
          !this.#spent.has(packet) && group.includes(to) && (isClient(from) || group.includes(from)),
      );
      if (due.length === 0) return;
      for (const { packet } of due) {
        this.#spent.add(packet);
        // An earlier delivery may have broken its connection.
        if (this.#future.world.packets.has(packet)) this.#step({ type: 'packet', packet, action: 'deliver', by: 1 });
      }
    }
  }

  #request(): void {
    const { cluster, world } = this.#future;
    const { protocol, config, servers, actors } = cluster.scheduler;
    const { favourite } = this.#schedule;
    const isUp = (node: NodeId): boolean => world.nodes.get(node)?.up === true;
    if (protocol.propose === null) {
      const server = world.terms.findLast(({ node, until }) => until === null && this.#group.includes(node))?.node;
      const client = actors.find((node) => isClient(node) && isUp(node));
      if (server === undefined || client === undefined) return;
      const operation = { type: 'put', key: 'x', value: FRESH_VALUE };
      this.#step({ type: 'request', node: client, request: { type: 'operate', operation, server } });
    } else {
      if (this.#requested || !isUp(favourite) || !protocol.proposers(config, servers).includes(favourite)) return;
      this.#step({ type: 'propose', node: favourite, value: FRESH_VALUE, slot: this.#slot });
    }
    this.#requested = true;
    this.#deliver();
  }

  #step(command: Command): void {
    if (this.#isOver) return;
    const { cluster } = this.#future;
    this.#steps++;
    cluster.command(command);
    cluster.runUntil(cluster.now + STEP_GAP_US);
  }
}
