/** Follows a run, and derives what each event means: a new leader, a chosen value, a healed network. */
import { compareRanks, NO_RANK } from '#protocols/kit/votes/rank.ts';
import { ENGINE_EXACT_CONDITIONS, ENGINE_FORGETS_NOTHING, ENGINE_LOOKS_SAME } from '#protocols/kit/engine.ts';
import type { AnyProtocol, NodeId, Saved, VoteReader } from '#protocols/kit/protocol.ts';
import type { LogDecision } from '#protocols/kit/votes/log-votes.ts';
import { getPaged, setPaged, type Paged } from '#util/paged.ts';
import { conditionsOf } from '../network/faults/conditions.ts';
import { directionKey, directionOf } from '../network/topology.ts';
import { foundersOf } from '../setup/deployment.ts';
import type { RunEvent } from '../events/events.ts';
import { createNodeDisk, durableRecordsOf, restartNodeDisk, writeNodeDisk } from '../world/node-disk.ts';
import { savedBy } from '../disk/saves.ts';
import {
  countGivenVotes,
  countVotes,
  labelledBy,
  readerOf,
  reconfigureVotes,
  type VoteCounts,
} from '../world/votes.ts';
import { forgetPledges, takePledges, type Pledge } from './pledges.ts';
import { emptyState, copyOf, type ObservedRun, type ObservedPacket, type ObserverState } from './observer-state.ts';

export interface EventFacts {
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

export class FactTracker {
  protected readonly protocol: AnyProtocol;
  protected readonly state: ObserverState;
  /** The message kind that asks for votes; null if the protocol emits `lead` events. */
  protected readonly leading: number | null;
  protected readonly usesLooksSame: boolean;
  protected readonly reader: VoteReader<unknown> | null;
  protected readonly isExact: boolean;
  private readonly forgets: boolean;
  protected readonly facts: EventFacts = {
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
    this.leading = protocol.leaders ? null : messages.findIndex(({ family }) => family === 'phase2');
    this.usesLooksSame = run.engine >= ENGINE_LOOKS_SAME;
    this.isExact = !drivesRun || run.engine >= ENGINE_EXACT_CONDITIONS;
    this.forgets = drivesRun && run.engine < ENGINE_FORGETS_NOTHING;
    this.reader = readerOf(run.protocol);
    this.state = copyOf(
      state ?? emptyState(run, this.usesLooksSame ? (this.isExact ? foundersOf(run) : run.nodes) : null, this.forgets),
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

  /** Processes the next event, which the facts then refer to. Call for every event, in order. */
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
        // A program that labels no votes is taken at its word.
        if (state.votes !== null && (event.type === 'chosen' || this.reader!.labels === undefined)) {
          if (this.isExact || state.votes.log !== null) meaning.conflict = this.conflicts(event);
          break;
        }
        if (!addSlotValue(state.chosen, event)) break;
        meaning.news = [event];
        meaning.conflict = getPaged(state.chosen, event.slot)!.length > 1;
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

  private vote(votes: VoteCounts, event: RunEvent): void {
    if (event.type === 'configure' || event.type === 'members' || event.type === 'quorums')
      reconfigureVotes(votes, event);
    // The Agreement check also counts votes that a broken node announces without saving them.
    this.facts.conflict =
      event.type === 'violation' &&
      event.check === 'Agreement' &&
      (!this.isExact || (getPaged(this.state.taken, event.slot)?.length ?? 0) < 2);
    const records = this.reader!.labels ? labelledBy(this.reader, event) : savedBy(this.state.saves, event);
    if (records === null || !('node' in event)) return;
    if (this.isExact && event.type !== 'label') this.writeDisk(event.node!, records, event.type === 'given');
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

  /** Records a value that is chosen or believed chosen. Returns true if it is a new rival to an earlier value. */
  private conflicts(one: EventFacts['news'][number]): boolean {
    return addSlotValue(this.state.taken, one) && getPaged(this.state.taken, one.slot)!.length > 1;
  }

  private writeDisk(node: NodeId, records: readonly Saved[], isGiven: boolean): void {
    const { disks, lies } = this.state;
    // A protocol with leaders keeps its promise outside the slots, so old slots do not matter.
    if (!disks.has(node)) disks.set(node, createNodeDisk(this.forgets || this.protocol.leaders));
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
  known: Paged<readonly string[]>,
  { slot, value }: { readonly slot: number; readonly value: string },
): boolean {
  const values = getPaged(known, slot);
  if (values?.includes(value)) return false;
  setPaged(known, slot, values === undefined ? [value] : [...values, value]);
  return true;
}

function isWhole({ islands, cuts }: ObserverState): boolean {
  return islands === 1 && cuts.size === 0;
}
