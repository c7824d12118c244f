/** The causes that show only while a request waits. Each needs evidence from that wait. */
import { isClient, type NodeId } from '#protocols/kit/protocol.ts';
import type { ClientConfig } from '#protocols/log-service/client/config.ts';
import { onePhaseOf } from '../../world/one-phase.ts';
import { FAILING_FROM, type Cause } from './cause.ts';
import type { Evidence, Traffic } from './evidence.ts';
import { cutsAmong, unreachable } from './obstacles.ts';
import { TAIL, type Reach } from './reach.ts';

/** A request has stalled when it has waited this many times as long as a healthy answer takes. */
const STALL_FACTOR = 3;
const HEALTHY_MIN_US = 1000;
/** Proposers duel once each has been overtaken this often. */
const DUEL_FROM = 2;
/** An election that takes this many of the leader's timeouts is not merely under way. */
const ELECTION_TIMEOUTS_MAX = 5;
/** The share of lost messages from which loss explains an election that does not end. */
const HEAVY_LOSS = 0.1;
/** From this share on, loss is the cause even if rivals overtake each other before a timer runs out. */
const CRIPPLING_LOSS = 0.3;

/** A request that waits or, with `asker` 0, an island that would keep one waiting. */
export interface Waiting {
  readonly asker: NodeId;
  readonly island: readonly NodeId[];
  readonly askedAt: number;
  /** When the request was made or, if that is later, when the faults last changed. */
  readonly since: number;
  readonly traffic: Traffic;
  /** The leader that has a quorum, if it is on this island. */
  readonly leader: NodeId | null;
  /** When the cluster last lost a leader, and the time before. */
  readonly unled: readonly [number, number];
  /** When the faults or the leader last changed. */
  readonly changedAt: number;
  /** The rounds that servers have campaigned in since the last leader was elected. */
  readonly rounds: number;
  readonly stallAfter: number;
}

/** Returns the wait after which a request of this asker has stalled, µs. Slow links count as healthy, slow disks do not. */
export function stallTime(reach: Reach, asker: NodeId, leader: NodeId | null): number {
  const server = isClient(asker) || asker === 0 ? (leader ?? reach.servers[0]!) : asker;
  const healthyAt = (quantile: number): number => {
    const quorum = reach.quorumTrip(server, quantile);
    return quorum + (isClient(asker) ? reach.roundTrip(asker, server, quantile) : quorum);
  };
  // Under a heavy tail, the median alone would make a healthy run stall.
  return Math.round(STALL_FACTOR * Math.max(HEALTHY_MIN_US, healthyAt(0.5), healthyAt(TAIL) / 2));
}

/** Returns why a request waits although no obstacle is in its way; `null` if it is too early to say that it does. */
export function stallCause(reach: Reach, evidence: Evidence, waiting: Waiting, now: number): Cause | null {
  const { asker, askedAt, since, stallAfter, leader } = waiting;
  const isLeaderless = reach.protocol.leaders && !reach.face.isOpaque && leader === null;
  const hasStalled = asker !== 0 && now - askedAt >= stallAfter;
  const stall = new Stall(reach, evidence, waiting, now, hasStalled);
  if (!hasStalled && !isLeaderless) return reach.protocol.leaders ? null : stall.early();
  const first = stall.cut() ?? stall.disk(true) ?? stall.timeout() ?? stall.loss();
  if (isLeaderless)
    return first ?? (reach.face.phases ? stall.duel(DUEL_FROM) : null) ?? stall.overdue() ?? stall.noLeader();
  const found = first ?? stall.duel(1) ?? stall.retry() ?? stall.lossElsewhere() ?? stall.disk(false);
  // A proposer's first try since the faults changed gets the usual time.
  const { at = 0, isFirst = false } = reach.protocol.leaders ? {} : (evidence.bids.get(asker) ?? {});
  return (
    found ??
    (now - Math.max(since, waiting.changedAt, isFirst ? at : 0) >= stallAfter
      ? { kind: 'unknown', nodes: [asker] }
      : null)
  );
}

class Stall {
  readonly #reach: Reach;
  readonly #evidence: Evidence;
  readonly #waiting: Waiting;
  readonly #now: number;
  readonly #hasStalled: boolean;
  /** The running servers whose timers and campaigns concern the request. */
  readonly #servers: readonly NodeId[];

  constructor(reach: Reach, evidence: Evidence, waiting: Waiting, now: number, hasStalled: boolean) {
    this.#reach = reach;
    this.#evidence = evidence;
    this.#waiting = waiting;
    this.#now = now;
    this.#hasStalled = hasStalled;
    this.#servers = reach.servers.filter((node) => waiting.island.includes(node) && reach.responds(node));
  }

  /** What has gone wrong twice is told before the request stalls. So are aborts, which end a request before that. */
  early(): Cause | null {
    const { asker, since } = this.#waiting;
    const { hasty, expiries } = this.#evidence;
    const isTwice = (expiries.get(asker)?.before ?? -1) >= since;
    if (!isTwice && (hasty.get(asker)?.before ?? -1) < since) return this.duel(DUEL_FROM);
    return this.disk(true) ?? this.timeout() ?? this.loss() ?? this.duel(DUEL_FROM);
  }

  /** Single cuts can keep a client from its leader, and a quorum from electing one. */
  cut(): Cause | null {
    const reach = this.#reach;
    const { asker, leader, since, unled, stallAfter } = this.#waiting;
    if (reach.face.isOpaque) return null;
    if (leader !== null)
      return isClient(asker) && !reach.talks(asker, leader, true)
        ? unreachable(reach, asker, 'leader', [leader])
        : null;
    const patience = reach.protocol.leaderTimeout?.(reach.world.config) ?? Infinity;
    if (this.#now - Math.max(since, unled[0]) < stallAfter + ELECTION_TIMEOUTS_MAX * patience) return null;
    const [link] = cutsAmong(reach, this.#servers);
    return link === undefined ? null : unreachable(reach, link.from, 'server', [link.to]);
  }

  /** @param isGrave whether only disks count that alone would double the time to answer */
  disk(isGrave: boolean): Cause | null {
    const reach = this.#reach;
    const { asker, leader, stallAfter } = this.#waiting;
    const syncOf = (node: NodeId): number => reach.conditionsOf(node).diskDelay;
    const least = stallAfter / STALL_FACTOR / (isGrave ? 3 : 30);
    const slow = this.#servers.filter((node) => syncOf(node) >= least);
    if (slow.length === 0) return null;
    const own = leader ?? (isClient(asker) || asker === 0 ? null : asker);
    const proposers = own === null ? this.#servers : [own];
    const hasOthers = (node: NodeId): boolean =>
      reach.hasQuorum(node, (one) => reach.answering(node)(one) && (one === own || !slow.includes(one)));
    const nodes = proposers.some(hasOthers) ? slow.filter((node) => node === own) : slow;
    return nodes.length === 0 ? null : { kind: 'disk', nodes, sync: Math.max(...nodes.map(syncOf)) };
  }

  timeout(): Cause | null {
    const reach = this.#reach;
    // Without phase 1, a retry keeps its ballot, so a late answer still counts.
    if (onePhaseOf(reach.world)) return null;
    const { asker, leader, askedAt, unled, stallAfter } = this.#waiting;
    const recent = (reach.protocol.leaders ? this.#servers : [asker])
      .flatMap((node) => this.#evidence.hasty.get(node) ?? [])
      .filter(({ at, cause }) => this.#now - at <= Math.max(stallAfter, STALL_FACTOR * cause.after))
      .filter(({ at }) => reach.protocol.leaders || at >= askedAt);
    if (recent.length === 0 || (leader !== null && unled[0] < askedAt - stallAfter)) return null;
    const hasty = recent.flatMap(({ cause }) => cause.nodes);
    // One impatient server matters only if it keeps deposing leaders.
    const isNeeded = (node: NodeId): boolean =>
      hasty.includes(node) || !reach.hasQuorum(node, (one) => reach.answering(node)(one) && !hasty.includes(one));
    const isDisruptive = this.#now - unled[1] <= STALL_FACTOR * stallAfter && unled[1] >= 0;
    const isEnough = !reach.protocol.leaders || isDisruptive || this.#servers.every(isNeeded);
    const isRepeated = recent.some(({ before }) => before >= this.#waiting.since);
    // Or if it outbids every other candidate, and never waits for its own votes.
    const bids = [...this.#evidence.bids].sort(([, a], [, b]) => b.rank.round - a.rank.round);
    const outbids = this.#waiting.rounds >= FAILING_FROM && hasty.includes(bids[0]?.[0] ?? 0);
    return isEnough || (leader === null && isRepeated && (hasty.length > 1 || outbids)) ? recent[0]!.cause : null;
  }

  /** Loss is the cause once somebody has given up waiting for what was lost. */
  loss(): Cause | null {
    const { asker, since, leader } = this.#waiting;
    const { expiries, lostAt } = this.#evidence;
    if (!this.#reach.protocol.leaders && !this.#reach.face.isOpaque)
      return (expiries.get(asker)?.at ?? -1) >= since ? this.lossElsewhere() : null;
    if (leader !== null || this.#reach.face.isOpaque) return lostAt[asker]! >= since ? this.lossElsewhere() : null;
    const hasFailed = (node: NodeId): boolean => {
      const before = expiries.get(node)?.before ?? -1;
      return before >= since && lostAt[node]! >= before;
    };
    return this.#servers.some(hasFailed) ? this.lossElsewhere() : null;
  }

  lossElsewhere(): Cause | null {
    const { asker, traffic } = this.#waiting;
    const [sent, lost] = traffic;
    const nodes = asker === 0 ? this.#servers : [asker];
    const tcp = this.#reach.world.transport === 'tcp' && ({ isResent: true } as const);
    // A message can be lost that left before the count began.
    return lost === 0 ? null : { kind: 'loss', nodes, lost, sent: Math.max(sent, lost), isTotal: false, ...tcp };
  }

  /** An election can hang without a second campaign: its votes are sent again, by the servers or by TCP. */
  overdue(): Cause | null {
    const { since, unled, stallAfter, traffic } = this.#waiting;
    const { protocol, world } = this.#reach;
    if (this.#now - Math.max(since, unled[0]) < stallAfter + 2 * (protocol.leaderTimeout?.(world.config) ?? 0))
      return null;
    return (traffic[1] >= HEAVY_LOSS * traffic[0] ? this.lossElsewhere() : null) ?? this.#resend();
  }

  #resend(): Cause | null {
    const { world } = this.#reach;
    const { island } = this.#waiting;
    for (const { waits, from, to } of world.transport === 'tcp' ? world.packets.values() : [])
      if (waits !== undefined && island.includes(from) && this.#reach.responds(to) && this.#reach.talks(from, to))
        return { kind: 'retry', nodes: [from], after: null, server: null };
    return null;
  }

  noLeader(): Cause {
    const since = this.#waiting.unled[0];
    const nodes = this.#servers.filter((node) => (this.#evidence.bids.get(node)?.at ?? -1) >= Math.max(0, since));
    const { node = 0, until } = this.#reach.world.terms.at(-1) ?? {};
    const isFrozen = until === null && this.#reach.frozen.includes(node) && this.#waiting.island.includes(node);
    return { kind: 'no-leader', nodes, rounds: this.#waiting.rounds, frozen: isFrozen ? node : null };
  }

  /** @param times how often the rivals must have been overtaken */
  duel(times: number): Cause | null {
    const reach = this.#reach;
    const { asker, askedAt, unled } = this.#waiting;
    const { bids } = this.#evidence;
    const own = reach.protocol.leaders ? undefined : bids.get(asker);
    if (reach.face.isOpaque || (!reach.protocol.leaders && (own?.overtaken ?? 0) < times)) return null;
    if (reach.protocol.leaders && this.#waiting.leader !== null && unled[1] < askedAt) return null;
    const nodes = this.#servers.filter((node) => {
      const bid = bids.get(node);
      if (bid === undefined || bid.slot !== (own?.slot ?? bid.slot) || !reach.hasQuorum(node)) return false;
      return this.#hasStalled && times < DUEL_FROM ? own !== undefined || bid.at >= askedAt : bid.overtaken >= times;
    });
    if (nodes.length < 2) return null;
    const [sent, lost] = this.#waiting.traffic;
    return (lost >= CRIPPLING_LOSS * sent ? this.lossElsewhere() : null) ?? { kind: 'duel', nodes };
  }

  /** A request that a fault has swallowed waits for its own timer, also when the fault is over. */
  retry(): Cause | null {
    const { world, protocol, face } = this.#reach;
    const { asker, askedAt, changedAt, stallAfter } = this.#waiting;
    const struckAt = Math.max(changedAt, this.#evidence.strayedAt[asker]!);
    // What was only delayed is answered soon after the fault.
    if (struckAt < askedAt || (struckAt === changedAt && this.#now - changedAt < stallAfter / 2)) return null;
    const resend = this.#resend();
    if (resend !== null || face.isOpaque) return resend;
    if (!protocol.leaders && (this.#evidence.bids.get(asker)?.at ?? -1) > struckAt) return null;
    const after = protocol.leaders ? (world.config as ClientConfig).clientTimeout : this.#evidence.deadlines.get(asker);
    const isDue = after !== undefined && this.#now - struckAt <= 2 * after + stallAfter;
    const to = this.#evidence.strayedTo[asker]!;
    const isGone = to > 0 && !(this.#reach.responds(to) && this.#reach.talks(asker, to));
    const server = isClient(asker) && isGone && this.#evidence.strayedAt[asker]! >= askedAt ? to : null;
    return isDue ? { kind: 'retry', nodes: [asker], after, server } : null;
  }
}
