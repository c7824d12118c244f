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
  readonly #timers: Map<string, SetTimer>;
  /** Whether the step that is being read has sent a request, and the key of the timer that it has set. */
  #hasAsked: boolean;
  #set: string | null;
  /** When the settings last changed. A timer from before then says nothing about the present ones. */
  #settledAt: number;
  /** The timer of the step that is being read. */
  #firing: (SetTimer & { readonly node: NodeId; readonly name: string }) | null;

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
    this.#timers = new Map(from && from.#timers);
    this.#hasAsked = from ? from.#hasAsked : false;
    this.#set = from ? from.#set : null;
    this.#settledAt = from ? from.#settledAt : -1;
    this.#firing = from ? from.#firing : null;
  }

  /** The messages so far that a node's requests depend on. Those of a client also depend on what the servers exchange. */
  trafficOf(node: NodeId, isAlone: boolean): Traffic {
    const own = node === BETWEEN_SERVERS || !(isAlone || isClient(node)) ? [] : [node];
    const at = isAlone ? own : [...own, BETWEEN_SERVERS];
    return [at.reduce((sum, one) => sum + this.#sent[one]!, 0), at.reduce((sum, one) => sum + this.#lost[one]!, 0)];
  }

  /** @returns whether there is new evidence that may be told at once */
  take(event: RunEvent, reach: Reach, isFaulty: boolean): boolean {
    if (isStep(event.type)) {
      this.#firing = this.#set = null;
      this.#hasAsked = false;
    }
    switch (event.type) {
      case 'send': {
        const { node, to, kind } = event;
        if (!this.#isNeeded[kind] || to === node) return false;
        if (this.#isRequest[kind] && !this.#hasAsked) this.#onRequest();
        this.#count(this.#sent, node, to);
        if (!isFaulty) return false;
        this.#flying.set(event.packet, directionKey(node, to));
        if (!reach.responds(to) || !reach.talks(node, to, true))
          [this.strayedAt[node], this.strayedTo[node]] = [event.at, to];
        return false;
      }
      case 'deliver':
        if (this.#flying.size > 0) this.#flying.delete(event.packet);
        return false;
      case 'resent':
      case 'waiting':
      case 'lost':
        this.#onMishap(event, reach);
        return false;
      case 'setTimer':
        if (isClient(event.node)) return false;
        this.#set = event.node + ' ' + event.name;
        this.#timers.set(this.#set, { at: event.at, after: event.due - event.at, isDeadline: this.#hasAsked });
        return false;
      case 'cancelTimer':
        this.#timers.delete(event.node + ' ' + event.name);
        return false;
      case 'timer':
        return this.#onTimer(event, reach);
      default:
        return false;
    }
  }

  /** Notes that the timer of this step has ended a wait: its node campaigns anew, or steps down. */
  giveUp(node: NodeId, at: number, reach: Reach): void {
    const timer = this.#firing;
    if (timer?.node !== node || timer.at < this.#settledAt || reach.face.isOpaque) return;
    this.#firing = null;
    const { world, protocol } = reach;
    // A leader counts its silent heartbeats, and the first election of a run comes early.
    const least = Math.round((protocol.leaderTimeout?.(world.config) ?? 0) / reach.conditionsOf(node).clockRate);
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
      ...candidacy,
      at,
      isFirst: !isAgain,
      overtaken: isAgain ? old.overtaken + Number(isOvertaken) : 0,
    });
  }

  #onRequest(): void {
    this.#hasAsked = true;
    const timer = this.#set === null ? undefined : this.#timers.get(this.#set);
    if (timer !== undefined) this.#timers.set(this.#set!, { ...timer, isDeadline: true });
  }

  #onTimer({ node, name, at }: Extract<RunEvent, { type: 'timer' }>, reach: Reach): boolean {
    const timer = this.#timers.get(node + ' ' + name);
    if (timer === undefined) return false;
    this.#timers.delete(node + ' ' + name);
    this.#firing = { ...timer, node, name };
    if (this.#protocol.leaders) return false;
    if (!timer.isDeadline) {
      this.#firing = null;
      return false;
    }
    this.deadlines.set(node, timer.after);
    this.giveUp(node, at, reach);
    return true;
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
