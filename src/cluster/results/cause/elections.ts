/** Counts how a log's campaigns end while it has no leader, and remembers why each leader lost the lead. */
import type { Candidacy, ElectionReader, RefusalRule } from '#protocols/kit/face/election.ts';
import type { AnyProtocol, NodeId } from '#protocols/kit/protocol.ts';
import { lastEntryHeld } from '#protocols/kit/votes/log-votes.ts';
import { sameRank } from '#protocols/kit/votes/rank.ts';
import { faceOf } from '#protocols/kits.ts';
import { Reader } from '#util/codec.ts';
import { waitsForDisk } from '../../disk/saves.ts';
import type { RunEvent } from '../../events/events.ts';
import type { Cause, DeadLinks } from './cause.ts';
import { ableOn, deadLinks, NO_LEADER, staleLeader } from './obstacles.ts';
import {
  disksOf,
  doomOf,
  duelAfter,
  duelOf,
  needs,
  nodesIn,
  roundOf,
  timeoutOf,
  type Duel,
  type Round,
} from './round.ts';
import { BETWEEN_SERVERS, mayLose, type Flight, type Mishap, type Send, type TrafficMark } from './traffic.ts';
import { markVoter, type Scene } from './tries.ts';

type NoLeader = Cause<'no-leader'>;
type Ending = NonNullable<NoLeader['why']>;

interface Campaign extends Round {
  readonly candidacy: Candidacy;
  readonly request: unknown;
  refused: number;
  hasEnded: boolean;
}

/** What has happened since the log last had a leader with a quorum. Immutable. */
interface Vacancy {
  readonly from: number;
  readonly candidates: number;
  readonly rounds: number;
  readonly highest: number;
  readonly stale: NoLeader['stale'];
  /** The flapping links that have most recently cost a running server its quorum, since the last act. */
  readonly dead?: DeadLinks | undefined;
  /** The campaigns that have ended since the last act, by how; each with its latest example. */
  readonly endings: { readonly [how: string]: { readonly count: number; readonly last: Ending } };
}

const COLUMNS = { timeout: 'timedOut', disk: 'timedOut', loss: 'lost', duel: 'overtaken', refused: 'refused' } as const;

export class Elections {
  /** Set when `noLeader` would give other figures. */
  hasNews = false;
  readonly #scene: Scene;
  readonly #protocol: AnyProtocol;
  readonly #reader: ElectionReader;
  readonly #isElectoral: readonly boolean[];
  readonly #campaigns: Map<NodeId, Campaign>;
  /** When each timer was set, by node and name. Only a nomination has no request from which its timeout counts. */
  readonly #timers: Map<string, number>;
  readonly #deposals: Map<NodeId, { readonly at: number; readonly cause: Exclude<Ending, { kind: 'refused' }> }>;
  /** The servers that last campaigned because a disk or a loss had silenced the leader, and not as its rivals. */
  readonly #misled: Map<NodeId, Cause<'disk' | 'loss'> | null>;
  #vacancy: Vacancy | null;
  #leader: NodeId | null;
  #latestCandidate: NodeId;
  /** The counters at the last election or act. */
  #mark: TrafficMark | null;
  /** Since the last act. */
  #duel: Duel | undefined;

  constructor(scene: Scene, protocol: AnyProtocol, from?: Elections) {
    this.#scene = scene;
    this.#protocol = protocol;
    this.#reader = faceOf(protocol).elections!;
    this.#isElectoral = protocol.messages.map(({ name }) => this.#reader.kinds.includes(name));
    this.#campaigns = new Map([...(from ? from.#campaigns : [])].map(([node, one]) => [node, { ...one }]));
    this.#timers = new Map(from && from.#timers);
    this.#deposals = new Map(from && from.#deposals);
    this.#misled = new Map(from && from.#misled);
    this.#vacancy = from ? from.#vacancy : null;
    this.#leader = from ? from.#leader : null;
    this.#mark = from ? from.#mark : null;
    this.#latestCandidate = from ? from.#latestCandidate : 0;
    this.#duel = from && from.#duel;
  }

  /** Must be called when the faults or the leaders may have changed. */
  onChange(at: number, isAct: boolean): void {
    const { reach, traffic } = this.#scene;
    const leader = reach.leader();
    if (isAct) this.#duel = undefined;
    if (this.#leader !== null && leader !== this.#leader) this.#onDeposed(this.#leader, leader, at);
    const isElected = leader !== null && leader !== this.#leader;
    if (isElected) for (const byNode of [this.#campaigns, this.#misled]) byNode.clear();
    if (isElected || isAct || this.#mark === null) this.#mark = traffic.markOf(BETWEEN_SERVERS, at);
    this.#leader = leader;
    if (reach.servingLeader() !== null) return void (this.#vacancy = null);
    const old: Vacancy = this.#vacancy ?? { from: at, candidates: 0, rounds: 0, highest: -1, stale: null, endings: {} };
    const over = old.stale && { held: at - old.from, ...old.stale };
    const running = reach.servers.filter((node) => reach.responds(node));
    const outages = running.flatMap((node) =>
      reach.hasQuorum(node) ? [] : (deadLinks(reach, node, running).dead ?? []),
    );
    const dead = outages.find(({ outage }) => outage !== null) ?? (isAct ? undefined : old.dead);
    this.#vacancy = { ...old, ...(isAct && { endings: {} }), stale: staleLeader(reach, reach.servers) ?? over, dead };
  }

  /** Returns the cause on an island that could elect a leader, and has none. */
  noLeader(island: readonly NodeId[]): NoLeader {
    const { reach } = this.#scene;
    const { from, candidates, rounds, stale, endings } = this.#vacancy ?? {
      ...NO_LEADER,
      from: 0,
      candidates: 0,
      endings: {},
    };
    const ended = { ...NO_LEADER.ended };
    const all = Object.values<Vacancy['endings'][string]>(endings).sort((a, b) => b.count - a.count);
    for (const { count, last } of all) ended[COLUMNS[last.kind]] += count;
    const { node: latest = 0, until } = reach.world.terms.at(-1) ?? {};
    // The island would lack a leader that is elsewhere now, whatever had deposed it.
    const deposal = island.includes(latest) ? this.#deposals.get(latest) : undefined;
    const able = ableOn(reach, island);
    const ends = [
      ...all.map(({ last }) => last),
      ...(deposal !== undefined && deposal.at >= from ? [deposal.cause] : []),
    ];
    const isDecisive = (end: Ending): boolean =>
      end.kind === 'duel'
        ? end.cannotWin === true
        : end.kind === 'disk' &&
          end.nodes.every((node) => reach.world.saves.slow.has(node)) &&
          able.every((node) => this.#needsOneOf(node, end.nodes));
    // Voters that still hear a leader, although there is none, follow a candidate that fails for another reason.
    const isEcho = (end: Ending): boolean => end.kind === 'refused' && end.rule === 'has leader' && stale === null;
    const why = ends.find(isDecisive) ?? all.find(({ last }) => !isEcho(last))?.last ?? ends[0] ?? null;
    const running = reach.proposers().filter((node) => island.includes(node) && reach.responds(node));
    return {
      kind: 'no-leader',
      nodes: nodesIn(candidates, reach).filter((node) => island.includes(node)),
      rounds,
      frozen: until === null && reach.frozen.includes(latest) && island.includes(latest) ? latest : null,
      down: reach.down.includes(latest) && island.includes(latest) ? latest : null,
      isFirst: latest === 0,
      able: able.length < running.length ? able : [],
      isMajority: reach.system?.type === 'majority',
      stale,
      ended,
      why: why?.kind === 'loss' && all.length > 0 ? this.#loss() : why,
      ...(this.#vacancy?.dead && { dead: this.#vacancy.dead }),
      ...(latest !== 0 && until === null && deadLinks(reach, latest, reach.servers)),
    };
  }

  /** Returns why a server has lost the lead since a time, unless a cut, a crash or a handover took it. */
  deposalOf(server: NodeId, since: number): Cause | null {
    const deposal = this.#deposals.get(server);
    return deposal !== undefined && deposal.at >= since && server !== this.#leader ? deposal.cause : null;
  }

  onSetTimer({ node, name, at }: Extract<RunEvent, { type: 'setTimer' }>): void {
    if (this.#reader.hasSelfNomination) this.#timers.set(node + name, at);
  }

  /** Returns the packet's `origin`, if it belongs to a campaign. */
  onSend(send: Send): number {
    const isElectoral = this.#isElectoral[send.kind];
    const asked = this.#scene.inputs[send.node]?.flight;
    const campaign = asked?.send.node === send.to && asked.origin < 0 ? this.#campaigns.get(send.to) : undefined;
    if (!isElectoral && campaign === undefined) return 0;
    const message = this.#protocol.decode(send.kind, new Reader(send.body));
    const candidacy = isElectoral ? this.#reader.request(message, send.node) : null;
    // Negative, so that no round of replication has the same origin.
    if (candidacy !== null) return -this.#onRequest(send, candidacy, message).id;
    if (asked === undefined || campaign?.id !== -asked.origin) return 0;
    // A nomination is announced, and not answered.
    if (!this.#isElectoral[asked.send.kind] || this.#reader.hasSelfNomination) return 0;
    const { log } = this.#scene.reach.world.votes ?? {};
    const lastEntry = () => (log && this.#vacancy ? lastEntryHeld(log, send.node) : null);
    const answer = this.#reader.answer(message, { ...campaign, lastEntry });
    if (answer === 'granted') campaign.granted |= 1 << send.node;
    else if (answer !== null) this.#onRefusal(campaign, send.node, answer.rule, answer.rival?.node);
    return answer === null ? 0 : asked.origin;
  }

  onMishap({ send, origin }: Flight, mishap: Mishap): void {
    const campaign = [send.node, send.to].map((node) => this.#campaigns.get(node)).find((one) => one?.id === -origin);
    if (campaign !== undefined) markVoter(campaign, send, mishap);
  }

  #onRequest(send: Send, candidacy: Candidacy, request: unknown): Campaign {
    const { node } = send;
    const { stage, rank } = candidacy;
    const old = this.#campaigns.get(node);
    const isSame = old?.candidacy.stage === stage && sameRank(old.candidacy.rank, rank);
    if (isSame && (stage !== 'pre-vote' || old.at === send.at || this.#scene.inputs[node]?.event.type !== 'timer'))
      return old;
    if (old !== undefined && (stage !== 'vote' || old.candidacy.stage === 'vote')) this.#giveUp(old);
    if (this.#leader !== null && (stage !== 'vote' || !this.#misled.get(node)))
      this.#misled.set(node, this.#silenceOf(this.#leader, node, send.at));
    const campaign = { ...roundOf(node, send, 1), candidacy, request, refused: 0, hasEnded: false };
    this.#campaigns.set(node, campaign);
    if (stage === 'pre-vote') return campaign;
    this.#latestCandidate = node;
    // The vote that confirms a nominee belongs to the same round.
    if (this.#vacancy === null || (stage === 'vote' && this.#reader.hasSelfNomination)) return campaign;
    const { candidates, rounds, highest } = this.#vacancy;
    this.#vacancy = {
      ...this.#vacancy,
      candidates: candidates | (1 << node),
      rounds: rounds + Number(rank.round > highest),
      highest: Math.max(highest, rank.round),
    };
    this.hasNews = true;
    return campaign;
  }

  #onRefusal(campaign: Campaign, voter: NodeId, rule: RefusalRule, rival?: NodeId): void {
    const { node } = campaign;
    campaign.refused |= 1 << voter;
    if (!needs(this.#scene.reach, campaign, campaign.refused)) return;
    const isOvertaken = rule === 'higher rank' || rule === 'already voted';
    this.#end(campaign, isOvertaken ? this.#overtaken(node, rival || voter) : { kind: 'refused', nodes: [node], rule });
  }

  /** Judges a campaign whose candidate has begun the next. */
  #giveUp(campaign: Campaign): void {
    const { reach, inputs, traffic } = this.#scene;
    if (campaign.hasEnded || this.#vacancy === null) return;
    const { node, at, refused } = campaign;
    const input = inputs[node]!.event;
    if (this.#reader.hasSelfNomination) {
      // Servers begin again when their nominee does, which is no end of their own.
      const end = this.#endByInput(node, traffic.hasLostSince(node, at));
      // If even slow answers come in time, the server has waited for a nominee that was held up.
      if (end === null || (end.kind === 'timeout' && end.answer <= end.after)) return;
      return this.#end(campaign, end);
    }
    const doom = doomOf(reach, campaign, refused);
    if (doom !== null) return doom === 'lost' ? this.#end(campaign, this.#loss()) : undefined;
    if (this.#latestCandidate !== node && (this.#campaigns.get(this.#latestCandidate)?.at ?? -1) >= at && refused !== 0)
      return this.#end(campaign, this.#overtaken(node, this.#latestCandidate));
    if (input.type === 'timer') this.#end(campaign, this.#tooSlow(node, input.at - at, 1));
  }

  #end(campaign: Campaign, last: Ending): void {
    if (campaign.hasEnded) return;
    campaign.hasEnded = true;
    if (this.#vacancy === null || !this.#scene.reach.hasQuorum(campaign.node)) return;
    const how = last.kind === 'refused' ? last.rule : last.kind;
    const { endings } = this.#vacancy;
    this.#vacancy = {
      ...this.#vacancy,
      endings: { ...endings, [how]: { count: (endings[how]?.count ?? 0) + 1, last } },
    };
    this.hasNews = true;
  }

  /** Returns why a server gave up in its latest step, if a timer or a broken connection made it. */
  #endByInput(node: NodeId, hasLost: boolean): Cause<'loss' | 'timeout' | 'disk'> | null {
    const { reach, inputs } = this.#scene;
    const input = inputs[node]?.event;
    if (input?.type === 'broken')
      return reach.responds(input.peer) && reach.talks(node, input.peer) && mayLose(reach, node, input.peer)
        ? this.#loss()
        : null;
    if (input?.type !== 'timer') return null;
    if (hasLost) return this.#loss();
    const { clockRate } = reach.conditionsOf(node);
    // A leader counts its silent heartbeats, so its last timer is shorter than its wait.
    const least = Math.round(this.#patience() / clockRate);
    const after = input.at - (this.#timers.get(node + input.name) ?? input.at);
    const trips = this.#leader === node ? 1 : (this.#protocol.tripsAwaited?.(input.name) ?? 1);
    return this.#tooSlow(node, trips > 1 ? after : Math.max(after, least), trips);
  }

  /** Slow disks are to blame if the network alone would have answered in time. */
  #tooSlow(node: NodeId, after: number, trips: number): Cause<'timeout' | 'disk'> {
    const { reach } = this.#scene;
    const timeout = timeoutOf(reach, node, after, trips);
    const slow = [...reach.world.saves.slow.keys()].sort((a, b) => a - b);
    const isNeeded = this.#needsOneOf(node, slow);
    return timeout.isTail && slow.length > 0 && (isNeeded || slow.includes(node))
      ? disksOf(reach, isNeeded ? slow : [node])
      : timeout;
  }

  #needsOneOf(node: NodeId, voters: readonly NodeId[]): boolean {
    const { reach } = this.#scene;
    return !reach.hasQuorum(node, (one) => reach.answering(node)(one) && !voters.includes(one));
  }

  #loss(): Cause<'loss'> {
    const { reach, traffic } = this.#scene;
    return traffic.lossSince(this.#mark!, BETWEEN_SERVERS, ableOn(reach, reach.servers), reach);
  }

  /** Returns what has kept a running leader's heartbeats from a server, apart from a cut. */
  #silenceOf(leader: NodeId, node: NodeId, at: number): Cause<'disk' | 'loss'> | null {
    const { reach, traffic } = this.#scene;
    if (waitsForDisk(reach.world.saves, leader)) return disksOf(reach, [leader]);
    const hasLost = reach.sends(leader, node) && traffic.hasLostSince(node, at - this.#patience(), leader);
    return hasLost ? this.#loss() : null;
  }

  /** How long a follower waits for its leader at the least, µs. */
  #patience(): number {
    return this.#protocol.leaderTimeout?.(this.#scene.reach.world.config) ?? 0;
  }

  #overtaken(of: NodeId, by: NodeId): Cause<'duel'> {
    this.#duel = duelAfter(this.#duel, by, of);
    return duelOf(this.#scene.reach, this.#duel);
  }

  #deposedBy(rival: NodeId, leader: NodeId): Cause<'duel'> {
    const { reach } = this.#scene;
    const duel = this.#overtaken(leader, rival);
    if (!reach.responds(rival) || reach.hasQuorum(rival)) return duel;
    return { ...duel, nodes: [leader, rival].sort((a, b) => a - b), isMutual: false, via: [], cannotWin: true };
  }

  /** A slow disk silences the leader for all, whoever then wins. */
  #silenced(rival: NodeId): Cause<'disk' | 'loss'> | undefined {
    return this.#misled.get(rival) ?? [...this.#misled.values()].find((cause) => cause?.kind === 'disk');
  }

  #onDeposed(node: NodeId, successor: NodeId | null, at: number): void {
    const { reach, inputs, traffic } = this.#scene;
    this.#deposals.delete(node);
    if (!reach.responds(node) || !reach.hasQuorum(node) || reach.world.nodes.get(node)!.isStopped) return;
    const since = at - this.#patience();
    const rival = successor ?? this.#latestCandidate;
    const isTold = successor !== null || inputs[node]?.event.type === 'deliver';
    const cause = isTold
      ? rival !== node && rival !== 0 && (this.#silenced(rival) ?? this.#deposedBy(rival, node))
      : this.#endByInput(node, traffic.hasLostSince(node, since));
    if (cause) this.#deposals.set(node, { at, cause });
  }
}
