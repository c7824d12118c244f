/** What a stall is explained from: lost messages, timers that ran out too soon, and campaigns that overtook others. */
import type { Candidacy } from '#protocols/kit/face/election.ts';
import { isClient, isOfPhase, type AnyProtocol, type NodeId } from '#protocols/kit/protocol.ts';
import { compareRanks } from '#protocols/kit/votes/rank.ts';
import { faceOf } from '#protocols/kits.ts';
import { isStep, type RunEvent } from '../../events/events.ts';
import { linkFaults } from '../../network/faults/registry.ts';
import { directionKey, directionOf } from '../../network/topology.ts';
import type { World } from '../../world/world.ts';
import type { Cause } from './cause.ts';
import { TAIL, type Reach } from './reach.ts';

/** Messages sent and lost. */
export type Traffic = readonly [sent: number, lost: number];

/** The times at which a node gave up waiting. Immutable. */
export interface Expiries {
  readonly at: number;
  /** The time before the last; -1 if there was none. */
  readonly before: number;
}

/** A node's latest campaign, and how often in a row it had been overtaken by then. Immutable. */
export interface Bid extends Candidacy {
  readonly at: number;
  readonly overtaken: number;
  /** Whether it is the first in its slot since the faults changed. */
  readonly isFirst: boolean;
}

interface SetTimer {
  readonly at: number;
  readonly after: number;
  /** Whether it was set with a request, and so awaits the answers. Without a leader, any other timer is a pause. */
  readonly isDeadline: boolean;
}

/** The index at which the packets between servers are counted. */
const BETWEEN_SERVERS = 0;
const ACTORS = 32;
const SAME_SIZE = 1.5;

export class Evidence {
  /** Of timers that were long enough, and of those that were not. */
  readonly expiries: Map<NodeId, Expiries>;
  readonly hasty: Map<NodeId, Expiries & { readonly cause: Cause<'timeout'> }>;
  readonly bids: Map<NodeId, Bid>;
  /** How long each proposer waits for its latest request, µs. */
  readonly deadlines: Map<NodeId, number>;
  /** When one of a node's own messages was last lost at random, and when one last went to a node that could not answer. */
  readonly lostAt: number[];
  readonly strayedAt: number[];
  /** That node, for each client. */
  readonly strayedTo: number[];
  readonly #protocol: AnyProtocol;
  readonly #isNeeded: readonly boolean[];
  readonly #isRequest: readonly boolean[];
  readonly #sent: number[];
  readonly #lost: number[];
  /** The direction of each needed packet in flight. Kept only while something is wrong, since that takes time. */
  readonly #flying: Map<number, number>;
  /** By node and name. */
  readonly #timers: Map<string, SetTimer>[];
  /** Whether the step that is being read has sent a request, and the timer that it has set. */
  #hasAsked: boolean;
  #set: Extract<RunEvent, { type: 'setTimer' }> | null;
  /** When the settings last changed. A timer from before then says nothing about the present ones. */
  #settledAt: number;
  /** The timer of the step that is being read. */
  #firing: (Omit<SetTimer, 'isDeadline'> & { readonly node: NodeId; readonly name: string }) | null;

  constructor(protocol: AnyProtocol, from?: Evidence) {
    const { messages } = protocol;
    const times = (old?: readonly number[], first = -1): number[] => [...(old ?? Array<number>(ACTORS).fill(first))];
    this.#protocol = protocol;
    this.#isNeeded = messages.map(({ routine, name }) => routine !== true && name !== faceOf(protocol).gossip?.kind);
    this.#isRequest = messages.map(
      (one) => !protocol.leaders && isOfPhase(one) && one === messages.find((m) => m.family === one.family),
    );
    this.expiries = new Map(from?.expiries);
    this.hasty = new Map(from?.hasty);
    this.bids = new Map(from?.bids);
    this.deadlines = new Map(from?.deadlines);
    this.lostAt = times(from?.lostAt);
    this.strayedAt = times(from?.strayedAt);
    this.strayedTo = times(from?.strayedTo);
    this.#sent = times(from && from.#sent, 0);
    this.#lost = times(from && from.#lost, 0);
    this.#flying = new Map(from && from.#flying);
    this.#timers = from ? from.#timers.map((own) => new Map(own)) : [];
    this.#hasAsked = from ? from.#hasAsked : false;
    this.#set = from ? from.#set : null;
    this.#settledAt = from ? from.#settledAt : -1;
    this.#firing = from ? from.#firing : null;
  }

  /** The messages so far that a node's requests depend on. Those of a client also depend on what the servers exchange. */
  trafficOf(node: NodeId, isAlone: boolean): Traffic {
    const hasOwn = isAlone || isClient(node);
    const sum = (counts: readonly number[]): number =>
      (hasOwn ? counts[node]! : 0) + (isAlone ? 0 : counts[BETWEEN_SERVERS]!);
    return [sum(this.#sent), sum(this.#lost)];
  }

  /** Whether a proposer has given up or been overtaken more than once, so that a cause may show before it stalls. */
  hasTrouble(node: NodeId): boolean {
    const isTwice = (all: ReadonlyMap<NodeId, Expiries>): boolean => (all.get(node)?.before ?? -1) >= 0;
    return (this.bids.get(node)?.overtaken ?? 0) > 1 || isTwice(this.expiries) || isTwice(this.hasty);
  }

  /** @returns the proposer that the event has made give up, if any */
  take(event: RunEvent, reach: Reach, isFaulty: boolean): NodeId | null {
    if (isStep(event.type)) {
      this.#firing = this.#set = null;
      this.#hasAsked = false;
    }
    switch (event.type) {
      case 'send': {
        const { node, to, kind } = event;
        if (!this.#isNeeded[kind] || to === node) return null;
        if (this.#isRequest[kind] && !this.#hasAsked) this.#onRequest();
        this.#count(this.#sent, node, to);
        if (!isFaulty) return null;
        this.#flying.set(event.packet, directionKey(node, to));
        if (reach.isAnsweredBy(node, to)) return null;
        this.strayedAt[node] = event.at;
        this.strayedTo[node] = to;
        return null;
      }
      case 'deliver':
        if (this.#flying.size > 0) this.#flying.delete(event.packet);
        return null;
      case 'resent':
      case 'waiting':
      case 'lost':
        this.#onMishap(event, reach);
        return null;
      case 'setTimer':
        if (isClient(event.node)) return null;
        this.#set = event;
        this.#timersOf(event.node).set(event.name, {
          at: event.at,
          after: event.due - event.at,
          isDeadline: this.#hasAsked,
        });
        return null;
      case 'cancelTimer':
        this.#timersOf(event.node).delete(event.name);
        return null;
      case 'timer':
        return this.#onTimer(event, reach);
      default:
        return null;
    }
  }

  /** Notes that the timer of this step has ended a wait: its node campaigns anew, or steps down. */
  giveUp(node: NodeId, at: number, reach: Reach): void {
    const timer = this.#firing;
    if (timer?.node !== node || timer.at < this.#settledAt || reach.face.isOpaque) return;
    this.#firing = null;
    const { world, protocol } = reach;
    // A leader counts its silent heartbeats, and the first election of a run comes early.
    const { clockRate } = reach.conditionsOf(node);
    const least = Math.round((protocol.leaderTimeout?.(world.config) ?? 0) / clockRate);
    const hasLed = world.terms.some(({ until }) => (until ?? Infinity) > timer.at);
    const trips = hasLed ? 1 : (protocol.tripsAwaited?.(timer.name) ?? 1);
    const after = trips > 1 ? timer.after : Math.max(timer.after, least);
    const answerAt = (quantile: number): number =>
      Math.round(Math.max(trips * reach.quorumTrip(node, quantile), silenceAt(reach, node, quantile)));
    const slow = answerAt(TAIL);
    const before = (old?: Expiries): number => old?.at ?? -1;
    if (after >= slow) return void this.expiries.set(node, { at, before: before(this.expiries.get(node)) });
    const [old, usual] = [this.hasty.get(node), answerAt(0.5)];
    // Timers are drawn at random. The figure stays while they are of its size, so that it can be read.
    const last = old?.cause.after ?? Infinity;
    const told = last < slow && Math.max(after / last, last / after) < SAME_SIZE ? last : after;
    const isTail = told >= usual;
    const cause = {
      kind: 'timeout',
      nodes: [node],
      after: told,
      answer: isTail ? slow : usual,
      isTail,
      trips,
      slow: slowVoters(reach, node),
      ...(clockRate > 1 && { clockRate }),
    } as const;
    this.hasty.set(node, { at, before: before(old), cause });
  }

  /** Forgets the timers that were too short, because they or the network have changed. */
  settle(at: number): void {
    this.hasty.clear();
    this.#settledAt = at;
  }

  addBid(node: NodeId, candidacy: Candidacy, at: number): void {
    const old = this.bids.get(node);
    const isAgain = old?.slot === candidacy.slot;
    const isOvertaken =
      isAgain &&
      [...this.bids.values()].some(({ slot, rank }) => slot === old.slot && compareRanks(rank, old.rank) > 0);
    this.bids.set(node, {
      at,
      ...candidacy,
      isFirst: !isAgain,
      overtaken: isAgain ? old.overtaken + Number(isOvertaken) : 0,
    });
  }

  #timersOf(node: NodeId): Map<string, SetTimer> {
    return (this.#timers[node] ??= new Map());
  }

  #onRequest(): void {
    this.#hasAsked = true;
    if (this.#set === null) return;
    const { node, name, at, due } = this.#set;
    this.#timersOf(node).set(name, { at, after: due - at, isDeadline: true });
  }

  #onTimer({ node, name, at }: Extract<RunEvent, { type: 'timer' }>, reach: Reach): NodeId | null {
    const timer = this.#timersOf(node).get(name);
    if (timer === undefined) return null;
    this.#timersOf(node).delete(name);
    if (!this.#protocol.leaders && !timer.isDeadline) return null;
    this.#firing = { node, name, at: timer.at, after: timer.after };
    if (this.#protocol.leaders) return null;
    this.deadlines.set(node, timer.after);
    this.giveUp(node, at, reach);
    return node;
  }

  #onMishap(event: Extract<RunEvent, { type: 'lost' | 'waiting' | 'resent' }>, reach: Reach): void {
    const key = this.#flying.get(event.packet);
    if (event.type === 'lost') this.#flying.delete(event.packet);
    if (key === undefined) return;
    const { from, to } = directionOf(key);
    if (event.type === 'resent') return this.#count(this.#sent, from, to);
    const { cause, at } = event;
    // A flapping link loses packets at a cut that is none of the user's.
    const isRandom = cause === 'cut' ? flaps(reach.world, key) && reach.sends(from, to, true) : RANDOM.has(cause);
    if (isRandom) this.#count(this.#lost, from, to);
    // What never had a chance, or has not left yet, would make the loss look smaller than it is.
    else if (cause !== 'order') this.#count(this.#sent, from, to, -1);
    const times = isRandom ? this.lostAt : this.strayedAt;
    if (cause !== 'order') times[from] = times[to] = at;
  }

  #count(counts: number[], from: NodeId, to: NodeId, by = 1): void {
    counts[from]! += by;
    counts[to]! += by;
    if (!isClient(from) && !isClient(to)) counts[BETWEEN_SERVERS]! += by;
  }
}

const RANDOM: ReadonlySet<string> = new Set(['loss', 'corrupt', 'queue', 'dropped']);

function flaps({ links, network }: World, key: number): boolean {
  const settings = links.get(key) ?? network;
  return linkFaults.some(({ name, down, active }) => down && settings[name] !== undefined && active(settings[name]));
}

/** How long a follower may hear nothing although its leader works, µs. */
function silenceAt(reach: Reach, node: NodeId, quantile: number): number {
  const { heartbeat = 0 } = reach.world.config as { readonly heartbeat?: number };
  const [leader] = reach.leaders();
  if (leader === undefined || leader === node) return 0;
  const spread = reach.delay(leader, node, quantile) - reach.delay(leader, node, 1 - quantile);
  return heartbeat / reach.conditionsOf(leader).clockRate + spread;
}

/** The voters that hold up a node's quorum, if their links are slower than those of the network. */
function slowVoters(reach: Reach, node: NodeId): NodeId[] {
  const { links } = reach.world;
  const trip = reach.quorumTrip(node, 0.5);
  const hasOwnLink = (one: NodeId): boolean => links.has(directionKey(node, one)) || links.has(directionKey(one, node));
  const others = reach.servers.filter((one) => one !== node && reach.answering(node)(one));
  const slow = others.filter((one) => hasOwnLink(one) && reach.roundTrip(node, one, 0.5) >= trip);
  return slow.length === others.length ? [] : slow;
}
