import { compareRanks, NO_RANK, type Rank } from '#kit/votes/rank.ts';
import { ENGINE_EXACT_CONDITIONS, ENGINE_VOTES } from '#kit/engine.ts';
import { isClient, type AnyProtocol, type NodeId, type Saved, type VoteReader } from '#kit/protocol.ts';
import { conditionsOf } from '../../network/faults/conditions.ts';
import { directionKey, directionOf } from '../../network/topology.ts';
import { didNotHappen, describeResult, type OperationResult } from '#service/operation.ts';
import { foundersOf } from '../deployment.ts';
import type { RunEvent } from '../events/events.ts';
import type { NamedRank, Pattern, PledgePattern } from './patterns.ts';
import type { RunHeader } from '../run.ts';
import { namesOperation } from './named-value.ts';
import {
  createNodeDisk,
  durableRecordsOf,
  forkNodeDisk,
  restartNodeDisk,
  writeNodeDisk,
  type NodeDisk,
} from '../world/node-disk.ts';
import { looksSame } from '../world/same-text.ts';
import { createSaves, forkSaves, savedBy, type PendingSaves } from '../scheduler/saves.ts';
import {
  countGivenVotes,
  countVotes,
  createVotes,
  forkVotes,
  readerOf,
  reconfigureVotes,
  type VoteCounts,
} from '../world/votes.ts';
import type { LogDecision } from '#kit/votes/log-votes.ts';
import { Reader } from '#util/codec.ts';
import { forgetPledges, takePledges, type Pledge, type Pledged } from './pledges.ts';

export type ObservedRun = Omit<RunHeader, 'script'>;

/** The first engine version that compares values with `looksSame` and knows the initial members. */
const ENGINE_LOOKS_SAME = 4;

interface ObservedPacket {
  readonly kind: number;
  readonly from: NodeId;
  readonly to: NodeId;
}

export interface ObserverState {
  readonly packets: Map<number, ObservedPacket>;
  readonly chosen: Map<number, string[]>;
  /** Each slot's values that were chosen or that a server believed chosen. */
  readonly taken: Map<number, string[]>;
  /** The tally of saved votes; null up to engine 3, where a value counts as chosen once a node learns it. */
  readonly votes: VoteCounts | null;
  readonly saves: PendingSaves;
  /** The nodes whose next start is a restart. */
  readonly started: Set<NodeId>;
  /** The latest membership that any node has learned, and its servers erased since; null if unknown (engine 3). */
  members: { readonly slot: number; readonly nodes: readonly NodeId[]; readonly erased: readonly NodeId[] } | null;
  /** Individually cut directions, by `directionKey`. */
  readonly cuts: Set<number>;
  islands: number;
  /** The node that most recently became leader. */
  leader: NodeId | null;
  /**
   * The rank (such as a term) of each current leader. A protocol without leaders records the last node to ask for
   * votes.
   */
  readonly leading: Map<NodeId, Rank>;
  readonly pledged: Pledged;
  /** The disks, from which `pledged` is rebuilt when a restart loses records. */
  readonly disks: Map<NodeId, NodeDisk>;
  /** The faults that make a disk lie. */
  lies: readonly { readonly node: NodeId; readonly fault: string }[];
  /** The `seq` at which a slot or a node's promise or vote was counted, keyed by condition, slot or node, and pattern. */
  readonly counted: Map<string, number>;
}

interface EventFacts {
  /** The message that was sent, delivered or lost. */
  packet: ObservedPacket | null;
  /** Values that the event newly chooses. */
  news: readonly { readonly slot: number; readonly value: string }[];
  /** Quorums that the event completes, including for values already chosen. */
  decisions: readonly LogDecision[];
  pledges: readonly Pledge[];
  conflict: boolean;
  /** The new leader; `null` if unchanged. */
  leads: NodeId | null;
  /** Whether the new leader replaces an earlier one. */
  changes: boolean;
  again: boolean;
  /** The new member list, if the event changes it. */
  joined: readonly NodeId[];
  /** The previous members; `null` if unknown. */
  before: ObserverState['members'];
  parted: boolean;
  healed: boolean;
}

export class Observer {
  private readonly protocol: AnyProtocol;
  private readonly state: ObserverState;
  private readonly refusing: ReadonlySet<number>;
  /** The message kind that asks for votes; null if the protocol emits `lead` events. */
  private readonly leading: number | null;
  private readonly usesLooksSame: boolean;
  private readonly reader: VoteReader<unknown> | null;
  private readonly isExact: boolean;
  private readonly same: (a: string, b: string) => boolean;
  private readonly facts: EventFacts = {
    packet: null,
    news: [],
    decisions: [],
    pledges: [],
    conflict: false,
    leads: null,
    changes: false,
    again: false,
    joined: [],
    before: null,
    parted: false,
    healed: false,
  };

  /**
   * @param drivesRun whether the conditions trigger the run's commands. Released engines then keep their mistakes, so
   * that a run continues as it would have. Verdicts never do.
   */
  constructor(protocol: AnyProtocol, run: ObservedRun, state?: ObserverState, drivesRun = false) {
    const { messages } = protocol;
    this.protocol = protocol;
    this.refusing = new Set(messages.flatMap(({ family }, kind) => (family === 'refuse' ? [kind] : [])));
    this.leading = protocol.leaders ? null : messages.findIndex(({ family }) => family === 'phase2');
    this.usesLooksSame = run.engine >= ENGINE_LOOKS_SAME;
    this.same = this.usesLooksSame ? looksSame : (a, b) => a === b;
    this.isExact = !drivesRun || run.engine >= ENGINE_EXACT_CONDITIONS;
    this.reader = readerOf(run.protocol);
    this.state = copyOf(
      state ?? emptyState(run, this.usesLooksSame ? (this.isExact ? foundersOf(run) : run.nodes) : null),
    );
  }

  save(): ObserverState {
    return copyOf(this.state);
  }

  /** The leader with the highest rank (such as a term), or `null`. */
  get leaderNow(): NodeId | null {
    const terms = [...this.state.leading].sort(([, a], [, b]) => compareRanks(b, a));
    return terms[0]?.[0] ?? null;
  }

  /** Processes the next event, which `countIn` then refers to. Call for every event, in order. */
  take(event: RunEvent): void {
    const { state, facts: meaning } = this;
    meaning.packet = null;
    meaning.conflict = meaning.changes = meaning.again = meaning.parted = meaning.healed = false;
    meaning.leads = null;
    meaning.joined = [];
    meaning.news = meaning.decisions = meaning.pledges = [];
    if (state.votes !== null) this.vote(state.votes, event);
    switch (event.type) {
      case 'send': {
        const packet = { kind: event.kind, from: event.node, to: event.to };
        state.packets.set(event.packet, packet);
        meaning.packet = packet;
        if (event.kind !== this.leading) break;
        this.leads(event.node);
        state.leading.clear();
        state.leading.set(event.node, NO_RANK);
        break;
      }
      case 'lead':
        if (event.on) this.leads(event.node);
        if (event.on) state.leading.set(event.node, event.rank);
        else state.leading.delete(event.node);
        break;
      case 'crash':
        state.leading.delete(event.node);
        // A node can crash before its first step.
        if (this.isExact) state.started.add(event.node);
        break;
      case 'removed':
        state.leading.delete(event.node);
        if (this.isExact) this.forgetServer(event.node, event.groups.length);
        break;
      case 'added':
        if (this.isExact) this.changeTopology(() => (state.islands = event.groups.length));
        break;
      case 'fault': {
        const { node, fault, settings } = event;
        const others = state.lies.filter((lie) => lie.node !== node || lie.fault !== fault);
        state.lies = conditionsOf({ [fault]: settings }).diskLies ? [...others, { node, fault }] : others;
        break;
      }
      case 'duplicate': {
        const original = state.packets.get(event.of);
        if (original !== undefined) state.packets.set(event.packet, original);
        break;
      }
      case 'deliver':
      case 'lost':
        meaning.packet = state.packets.get(event.packet) ?? null;
        state.packets.delete(event.packet);
        break;
      case 'chosen':
      case 'decided':
        if (state.votes !== null) {
          if (this.isExact || state.votes.log !== null) meaning.conflict = this.conflicts(event);
          break;
        }
        if (!addSlotValue(state.chosen, event)) break;
        meaning.news = [event];
        meaning.conflict = state.chosen.get(event.slot)!.length > 1;
        break;
      case 'members':
        if (state.members !== null && event.slot <= state.members.slot) break;
        meaning.joined = event.members;
        meaning.before = state.members;
        state.members = { slot: event.slot, nodes: event.members, erased: [] };
        break;
      case 'start':
        meaning.again = state.started.has(event.node);
        state.started.add(event.node);
        if (event.disk === 'erased' || (event.disk === 'new' && event.incarnation > 1))
          forgetPledges(state.pledged, event.node);
        if (this.isExact) this.restartDisk(event);
        // A server with an erased disk must rejoin as a new member.
        if (this.usesLooksSame && event.disk === 'erased' && state.members !== null)
          state.members = { ...state.members, erased: [...state.members.erased, event.node] };
        break;
      case 'partition':
        this.changeTopology(() => (state.islands = event.groups.length));
        break;
      case 'cut':
        this.changeTopology(() => event.links.forEach(({ from, to }) => state.cuts.add(directionKey(from, to))));
        break;
      case 'mend':
        this.changeTopology(() => event.links.forEach(({ from, to }) => state.cuts.delete(directionKey(from, to))));
        break;
    }
  }

  get news(): EventFacts['news'] {
    return this.facts.news;
  }

  /** Whether a condition's text names a value. An operation in a log can be named as it was typed. */
  names(text: string, value: string): boolean {
    return this.same(text, value) || (this.isExact && this.protocol.clients > 0 && namesOperation(text, value));
  }

  /** Returns the slots that a node learns in this event. A snapshot teaches every slot that it covers. */
  learnedIn(event: RunEvent): EventFacts['news'] {
    if (event.type === 'chosen' || event.type === 'decided') return [event];
    if (event.type !== 'apply' || event.by !== 'snapshot' || !this.isExact) return [];
    const { chosen, taken } = this.state;
    return Array.from({ length: event.to - event.from + 1 }, (_, i) => event.from + i).flatMap((slot) => {
      const value = (chosen.get(slot) ?? taken.get(slot))?.[0];
      return value === undefined ? [] : { slot, value };
    });
  }

  /**
   * Counts the pattern's occurrences in the latest event. One save can choose several values.
   * @param waiter identifies the waiting condition, because a slot, or a node's promise or vote, counts once per condition
   */
  countIn(pattern: Pattern, event: RunEvent, waiter = ''): number {
    const { news, decisions, pledges } = this.facts;
    switch (pattern.type) {
      case 'chosen': {
        const { rank, entry } = pattern;
        const matching =
          rank === undefined && entry === undefined
            ? news
            : decisions.filter((one) => isNamed(one.rank, rank) && isNamed(one.entry ?? one.rank, entry));
        const slots = matching.filter((one) => this.isOf(one, pattern)).map(({ slot }) => slot);
        if (!this.isExact || slots.length === 0) return slots.length;
        return [...new Set(slots)].filter((slot) => this.countsOnce(waiter, slot, pattern, event)).length;
      }
      case 'promises':
      case 'votes':
      case 'accepts': {
        if (!('node' in event) || (pattern.node ?? event.node) !== event.node) return 0;
        if (!pledges.some((pledge) => this.isPledge(pledge, pattern))) return 0;
        return this.countsOnce(waiter, event.node!, pattern, event) ? 1 : 0;
      }
      default:
        return this.matches(pattern, event) ? 1 : 0;
    }
  }

  /** Whether this event is the first in which the slot or node matches for the waiting condition. */
  private countsOnce(waiter: string, subject: number, pattern: Pattern, { seq }: RunEvent): boolean {
    const { counted } = this.state;
    const key = `${waiter} ${subject} ${JSON.stringify(pattern)}`;
    if (!counted.has(key)) counted.set(key, seq);
    return counted.get(key) === seq;
  }

  /** `a node` is any server, but no client. */
  private isServer(named: NodeId | null, node: NodeId): boolean {
    return named === null ? !this.isExact || !isClient(node) : named === node;
  }

  private isPledge(pledge: Pledge, pattern: PledgePattern): boolean {
    if (!isNamed(pledge.rank, pattern.rank)) return false;
    if (pledge.type === 'promises') return pattern.type === 'promises';
    if (pledge.type === 'votes') return pattern.type === 'votes' && (pattern.to ?? pledge.to) === pledge.to;
    return (
      pattern.type === 'accepts' &&
      this.isOf({ slot: pledge.slot, value: this.reader!.valueOf(pledge.command) }, pattern)
    );
  }

  /** Returns the rank (such as a term) in which this event makes a node leader or, without leaders, asks for votes. */
  private rankLed(event: RunEvent): Rank {
    if (event.type === 'lead' && event.on) return event.rank;
    if (event.type !== 'send' || event.kind !== this.leading) return NO_RANK;
    return this.reader?.rankAsked?.(this.protocol.decode(event.kind, new Reader(event.body))) ?? NO_RANK;
  }

  private matches(pattern: Exclude<Pattern, { type: 'chosen' | Pledge['type'] }>, event: RunEvent): boolean {
    const { facts: meaning } = this;
    switch (pattern.type) {
      case 'message':
        return (
          event.type === ({ sent: 'send', delivered: 'deliver', lost: 'lost' } as const)[pattern.happens] &&
          meaning.packet !== null &&
          meaning.packet.kind === pattern.kind &&
          (pattern.from ?? meaning.packet.from) === meaning.packet.from &&
          (pattern.to ?? meaning.packet.to) === meaning.packet.to
        );
      case 'learns':
        return (
          'node' in event &&
          (pattern.node ?? event.node) === event.node &&
          this.learnedIn(event).some((one) => this.isOf(one, pattern))
        );
      case 'conflict':
        return meaning.conflict;
      case 'leads':
        if (pattern.rank !== undefined)
          return (
            'node' in event && (pattern.node ?? event.node) === event.node && isNamed(this.rankLed(event), pattern.rank)
          );
        return meaning.leads !== null && (pattern.node ?? meaning.leads) === meaning.leads;
      case 'leader-changes':
        return meaning.changes;
      case 'applies':
        return (
          event.type === 'apply' &&
          (pattern.node ?? event.node) === event.node &&
          (pattern.slot === null || (event.from <= pattern.slot && pattern.slot <= event.to))
        );
      case 'answered':
        return (
          event.type === 'return' &&
          !didNotHappen(event.result) &&
          (pattern.node ?? event.node) === event.node &&
          (pattern.result === null || this.isResult(pattern.result, JSON.parse(event.result) as OperationResult))
        );
      case 'joins': {
        const { joined, before } = meaning;
        const wasMember =
          before !== null && before.nodes.includes(pattern.node) && !before.erased.includes(pattern.node);
        return joined.includes(pattern.node) && !wasMember;
      }
      case 'leaves': {
        const { joined, before } = meaning;
        if (joined.length === 0 || joined.includes(pattern.node)) return false;
        return (
          before === null ||
          (before.nodes.includes(pattern.node) && (this.isExact || !before.erased.includes(pattern.node)))
        );
      }
      case 'crashes':
        return event.type === 'crash' && this.isServer(pattern.node, event.node);
      case 'restarts':
        return event.type === 'start' && meaning.again && this.isServer(pattern.node, event.node);
      case 'saves':
        // A save without records only waits for earlier ones.
        return (
          event.type === 'save' &&
          (!this.isExact || event.records.length > 0) &&
          this.isServer(pattern.node, event.node)
        );
      case 'refused':
        return (
          event.type === 'deliver' &&
          meaning.packet !== null &&
          this.refusing.has(meaning.packet.kind) &&
          this.isServer(pattern.node, event.node)
        );
      case 'violated':
        return event.type === 'violation' && (pattern.check ?? event.check) === event.check;
      case 'parted':
        return meaning.parted;
      case 'healed':
        return meaning.healed;
    }
  }

  private vote(votes: VoteCounts, event: RunEvent): void {
    if (event.type === 'configure' || event.type === 'members') reconfigureVotes(votes, event);
    // The Agreement check also counts votes that a broken node announces without saving them.
    this.facts.conflict =
      event.type === 'violation' &&
      event.check === 'Agreement' &&
      (!this.isExact || (this.state.taken.get(event.slot)?.length ?? 0) < 2);
    const records = savedBy(this.state.saves, event);
    if (records === null || !('node' in event)) return;
    if (this.isExact) this.writeDisk(event.node!, records, event.type === 'given');
    const pledges = takePledges(this.state.pledged, this.reader!, event.node!, records, this.isExact);
    if (event.type !== 'given') this.facts.pledges = pledges;
    const count = event.type === 'given' ? countGivenVotes : countVotes;
    const decisions = count(votes, this.reader!, event.node!, records);
    if (decisions.length === 0) return;
    this.facts.decisions = decisions;
    this.facts.news = decisions.filter((one) => addSlotValue(this.state.chosen, one));
    if (this.isExact || votes.log !== null)
      this.facts.conflict = this.facts.news.filter((one) => this.conflicts(one)).length > 0;
  }

  /** Records a value that is chosen or believed chosen. @returns whether it is new, and not the slot's first */
  private conflicts(one: EventFacts['news'][number]): boolean {
    return addSlotValue(this.state.taken, one) && this.state.taken.get(one.slot)!.length > 1;
  }

  private writeDisk(node: NodeId, records: readonly Saved[], isGiven: boolean): void {
    const { disks, lies } = this.state;
    if (!disks.has(node)) disks.set(node, createNodeDisk());
    const isLying = lies.some((lie) => lie.node === node);
    writeNodeDisk(disks.get(node)!, this.reader!.slotOf, records, isLying);
    // A restart cannot lose the initial records as the last save.
    if (isGiven) writeNodeDisk(disks.get(node)!, this.reader!.slotOf, [], false);
  }

  /** A promise or vote that the disk has lost is new if the node makes it again. */
  private restartDisk({ node, disk: how }: Extract<RunEvent, { type: 'start' }>): void {
    const { disks, pledged } = this.state;
    const disk = disks.get(node);
    if (disk === undefined || how === 'new' || (how === 'kept' && disk.cache.size === 0)) return;
    const { slotOf } = this.reader!;
    restartNodeDisk(disk, slotOf, how);
    forgetPledges(pledged, node);
    takePledges(pledged, this.reader!, node, durableRecordsOf(disk, slotOf), true);
  }

  /** A removed server takes its cuts and faults with it, and its number can go to a new one. */
  private forgetServer(node: NodeId, islands: number): void {
    const { state } = this;
    state.started.delete(node);
    state.disks.delete(node);
    forgetPledges(state.pledged, node);
    state.lies = state.lies.filter((lie) => lie.node !== node);
    this.changeTopology(() => {
      state.islands = islands;
      for (const key of state.cuts) if (Object.values(directionOf(key)).includes(node)) state.cuts.delete(key);
    });
  }

  /** Whether a result matches the wanted text. Since engine 4, quotation marks around a value are optional. */
  private isResult(wanted: string, result: OperationResult): boolean {
    if (this.same(wanted, describeResult(result))) return true;
    return this.usesLooksSame && result.type === 'value' && result.value !== null && this.same(wanted, result.value);
  }

  private isOf(
    event: { readonly slot: number; readonly value: string },
    { slot, value }: { readonly slot: number | null; readonly value: string | null },
  ): boolean {
    return (slot ?? event.slot) === event.slot && (value === null || this.names(value, event.value));
  }

  private leads(node: NodeId): void {
    const { state, facts: meaning } = this;
    if (node === state.leader) return;
    meaning.leads = node;
    meaning.changes = state.leader !== null;
    state.leader = node;
  }

  private changeTopology(change: () => void): void {
    const before = isWhole(this.state);
    change();
    const after = isWhole(this.state);
    this.facts.parted = before && !after;
    this.facts.healed = after && !before;
  }
}

/** Records a slot's value. @returns whether it is new */
function addSlotValue(
  known: Map<number, string[]>,
  { slot, value }: { readonly slot: number; readonly value: string },
): boolean {
  const values = known.get(slot);
  if (values === undefined) known.set(slot, [value]);
  else if (values.includes(value)) return false;
  else values.push(value);
  return true;
}

function isNamed({ round, node }: Rank, named: NamedRank | undefined): boolean {
  return named === undefined || (named.round === round && (named.node ?? node) === node);
}

function isWhole({ islands, cuts }: ObserverState): boolean {
  return islands === 1 && cuts.size === 0;
}

function emptyState(run: ObservedRun, nodes: readonly NodeId[] | null): ObserverState {
  return {
    packets: new Map(),
    chosen: new Map(),
    taken: new Map(),
    votes: run.engine >= ENGINE_VOTES ? createVotes(run) : null,
    saves: createSaves(),
    started: new Set(),
    members: nodes && { slot: 0, nodes, erased: [] },
    cuts: new Set(),
    islands: 1,
    leader: null,
    leading: new Map(),
    pledged: new Map(),
    disks: new Map(),
    lies: [],
    counted: new Map(),
  };
}

function copyOf(state: ObserverState): ObserverState {
  return {
    ...state,
    packets: new Map(state.packets),
    chosen: copyOfValues(state.chosen),
    taken: copyOfValues(state.taken),
    votes: state.votes && forkVotes(state.votes),
    saves: forkSaves(state.saves),
    started: new Set(state.started),
    cuts: new Set(state.cuts),
    leading: new Map(state.leading),
    pledged: new Map(state.pledged),
    disks: new Map([...state.disks].map(([node, disk]) => [node, forkNodeDisk(disk)])),
    counted: new Map(state.counted),
  };
}

function copyOfValues(known: ReadonlyMap<number, readonly string[]>): Map<number, string[]> {
  return new Map([...known].map(([slot, values]) => [slot, [...values]]));
}
