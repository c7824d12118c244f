/**
 * The naive reference for claims: lists of everything saved, sent and learned. It shares only record decoding and the
 * quorum definition with the product.
 */
import type { RunEvent } from '#cluster/events/events.ts';
import type { RunHeader } from '#cluster/setup/run.ts';
import { readerOf } from '#cluster/world/votes.ts';
import { conditionsOf } from '#cluster/network/faults/conditions.ts';
import { isClient, type Json, type NodeId, type Saved } from '#protocols/kit/protocol.ts';
import { isQuorum, type Phase } from '#protocols/kit/votes/quorum.ts';
import { sameRank, type Rank } from '#protocols/kit/votes/rank.ts';

export type EventOf<Type> = Extract<RunEvent, { type: Type }>;

/** Identifies a node with a particular disk. `disk` is the node's incarnation in which that disk was new. */
export interface DiskHolder {
  readonly node: NodeId;
  readonly disk: number;
}

export interface LedgerVote {
  readonly node: NodeId;
  readonly slot: number;
  readonly rank: Rank;
  readonly value: string;
  readonly command: Json;
  /** Whether the vote counts towards a quorum; false for an entry that a later leader only copied. */
  readonly counts: boolean;
}

/** A vote for a slot or, in a log, for all entries up to it. */
interface CountedVote extends DiskHolder {
  readonly slot: number;
  readonly rank: Rank;
  readonly subject: string;
  readonly entries: readonly LedgerVote[];
}

export interface LedgerDecision {
  readonly entry: LedgerVote;
  readonly seq: number;
  /** The slot and rank of the deciding votes. In a log, both can be later than the entry's own. */
  readonly by: { readonly slot: number; readonly rank: Rank };
  readonly quorum: readonly NodeId[];
  readonly groups: readonly (readonly DiskHolder[])[];
}

interface LedgerServer extends DiskHolder {
  up: boolean;
  leads: Rank | null;
  frozenUntil: number;
  applied: number;
  unsynced: (readonly Saved[])[];
  /** How long the running sync takes, µs, and whether the server works meanwhile. */
  sync: { readonly us: number; readonly background: boolean };
  readonly learned: Map<number, string>;
  readonly log: Map<number, LedgerVote>;
}

export const isSameVote = (a: LedgerVote, b: LedgerVote): boolean =>
  a.slot === b.slot && a.value === b.value && sameRank(a.rank, b.rank);
export const isMembershipChange = ({ value }: LedgerVote): boolean => value.startsWith('members ');
export const nodesOf = (some: readonly { readonly node: NodeId }[]): NodeId[] =>
  [...new Set(some.map(({ node }) => node))].sort((a, b) => a - b);

export function holdersIn(text: string): DiskHolder[] {
  return [...text.matchAll(/\bn(\d+)(?:@(\d+))?/g)].map(([, node, disk]) => ({
    node: Number(node),
    disk: Number(disk ?? 1),
  }));
}

export function votesIn({ protocol }: RunHeader, node: NodeId, records: readonly Saved[]): LedgerVote[] {
  const reader = readerOf(protocol);
  if (reader === null) return [];
  return records.flatMap((record) => {
    const slot = reader.slotOf(record);
    const vote = slot === 0 || record.value === null ? null : reader.voteOf(record);
    return vote === null
      ? []
      : {
          node,
          slot,
          rank: vote.rank,
          command: vote.command,
          value: reader.valueOf(vote.command),
          counts: vote.counts ?? true,
        };
  });
}

export class Ledger {
  readonly events: RunEvent[] = [];
  readonly learnings: EventOf<'chosen' | 'decided'>[] = [];
  readonly servers = new Map<NodeId, LedgerServer>();
  readonly records: (Saved & DiskHolder)[] = [];
  readonly votes: (LedgerVote & DiskHolder & { readonly seq: number })[] = [];
  readonly decided: LedgerDecision[] = [];
  readonly packets = new Map<number, EventOf<'send'> & { arrived?: number; lost?: number }>();
  /** False once a disk has lied, or has lost data without the protocol noticing. */
  hasSoundDisks = true;
  hasLyingDisk = false;
  readonly #header: RunHeader;
  readonly #rejoins: boolean;
  readonly #slow = new Map<NodeId, number>();
  #ballots: CountedVote[] = [];
  #cuts: EventOf<'cut'>['links'] = [];
  #config: unknown;

  /** Whether a packet's latest event says that it waits on its TCP connection. */
  isStalled = ({ packet }: { packet: number }): boolean =>
    this.events.findLast((event) => 'packet' in event && event.packet === packet)?.type === 'waiting';

  /** @param rejoins whether a server with an erased disk is a new member */
  constructor(header: RunHeader, rejoins: boolean) {
    this.#header = header;
    this.#rejoins = rejoins;
    this.#config = header.config;
  }

  take(event: RunEvent): void {
    this.events.push(event);
    if (event.type === 'chosen' || event.type === 'decided') this.learnings.push(event);
    if (event.type === 'configure') this.#config = event.config;
    if (event.type === 'send') this.packets.set(event.packet, { ...event });
    if (event.type === 'duplicate') this.packets.set(event.packet, { ...this.packets.get(event.of)! });
    if (event.type === 'deliver') this.packets.get(event.packet)!.arrived = event.seq;
    if (event.type === 'lost') this.packets.get(event.packet)!.lost = event.seq;
    if (event.type === 'cut') this.#cuts = [...this.#cuts, ...event.links];
    if (event.type === 'mend')
      this.#cuts = this.#cuts.filter((cut) => !event.links.some(({ from, to }) => from === cut.from && to === cut.to));
    if (!('node' in event) || isClient(event.node)) return;
    if (event.type === 'given') return this.#give(event);
    if (event.type === 'start') return this.#start(event);
    if (event.type === 'fault') return this.#fault(event);
    const server = this.servers.get(event.node);
    if (server === undefined) return;
    switch (event.type) {
      case 'crash':
        Object.assign(server, { up: false, leads: null, applied: 0, unsynced: [], learned: new Map() });
        break;
      case 'removed':
        this.servers.delete(event.node);
        this.#cuts = this.#cuts.filter(({ from, to }) => from !== event.node && to !== event.node);
        this.#slow.delete(event.node);
        break;
      case 'lead':
        server.leads = event.on ? event.rank : null;
        break;
      case 'apply':
        server.applied = event.to;
        break;
      case 'chosen':
      case 'decided':
        server.learned.set(event.slot, event.value);
        break;
      case 'save':
        if (server.unsynced.push(event.records) === 1) {
          server.sync = { us: this.#slow.get(event.node) ?? 0, background: false };
          if (server.sync.us === 0) this.#sync(server, event.seq);
        } else if (event.records.length === 0) server.sync = { ...server.sync, background: false };
        break;
      case 'label': {
        const record = readerOf(this.#header.protocol)?.labels?.recordOf(event);
        if (record) this.#sync({ ...server, unsynced: [[record]] }, event.seq);
        break;
      }
      case 'syncing':
        server.sync = { us: this.#slow.get(event.node) ?? 0, background: event.background };
        break;
      case 'synced':
        this.#sync(server, event.seq);
    }
  }

  isCut(from: NodeId, to: NodeId): boolean {
    return this.#cuts.some((cut) => cut.from === from && cut.to === to);
  }

  decision(slot: number): LedgerDecision | undefined {
    return this.decided.find(({ entry }) => entry.slot === slot);
  }

  /** In a log, a decided entry commits all earlier ones. */
  decidedCount(): number {
    const slots = new Set(this.decided.map(({ entry }) => entry.slot));
    return readerOf(this.#header.protocol)?.log ? Math.max(0, ...slots) : slots.size;
  }

  knowers(slot: number, value: string): NodeId[] {
    return nodesOf(
      [...this.servers.values()].filter(({ learned, applied }) =>
        learned.has(slot) ? learned.get(slot) === value : applied >= slot,
      ),
    );
  }

  responsiveServers(): LedgerServer[] {
    return [...this.servers.values()].filter(({ up, frozenUntil }) => up && frozenUntil <= this.events.at(-1)!.at);
  }

  /**
   * Returns the voter groups of a slot; each needs a quorum.
   * @param pending undecided entries of the voter's log
   */
  groupsAt(slot: number, pending: readonly LedgerVote[] = []): DiskHolder[][] {
    const { protocol, nonVoting = [] } = this.#header;
    const nodes = this.#header.nodes.filter((node) => !nonVoting.includes(node));
    const delay = protocol === 'multipaxos' ? (this.#config as { window: number }).window : 0;
    const change = [...this.decided.map(({ entry }) => entry), ...pending]
      .filter((entry) => this.#rejoins && isMembershipChange(entry) && entry.slot + delay <= slot)
      .sort((a, b) => a.slot - b.slot)
      .at(-1);
    if (change === undefined)
      return [(readerOf(protocol)?.voters(this.#config, nodes) ?? nodes).map((node) => ({ node, disk: 1 }))];
    const groups = change.value.split(' and ').map(holdersIn);
    // ZAB needs the old members only until the change is committed. Raft ends a joint phase with another entry.
    return protocol === 'zab' && !pending.includes(change) ? groups.slice(0, 1) : groups;
  }

  /**
   * Returns the members of `group` that are in `holders`. If an erased server must rejoin, a holder counts only with
   * the disk that it was admitted with.
   */
  among(group: readonly DiskHolder[], holders: readonly DiskHolder[]): NodeId[] {
    return nodesOf(
      group.filter(({ node, disk }) =>
        holders.some((one) => one.node === node && (!this.#rejoins || one.disk === disk)),
      ),
    );
  }

  formQuorum(groups: readonly (readonly DiskHolder[])[], holders: readonly DiskHolder[], phase: Phase = 2): boolean {
    const system = readerOf(this.#header.protocol)!.quorums(this.#config);
    return groups.every((group) => isQuorum(system, phase, nodesOf(group), this.among(group, holders)));
  }

  #give({ node, records, seq, at }: EventOf<'given'>): void {
    this.#start({ type: 'start', seq, at, node, disk: 'new', incarnation: 1 });
    const server = this.servers.get(node)!;
    server.up = false;
    for (const record of records) {
      server.unsynced = [[record]];
      this.#sync(server, seq);
    }
  }

  #start({ node, disk, incarnation }: EventOf<'start'>): void {
    if (disk.startsWith('last') || (disk === 'erased' && !this.#rejoins)) this.hasSoundDisks = false;
    const before = disk === 'erased' ? undefined : this.servers.get(node);
    const memory = {
      up: true,
      leads: null,
      frozenUntil: 0,
      applied: 0,
      unsynced: [],
      sync: { us: 0, background: false },
      learned: new Map(),
    };
    // A server that crashed before its first step still has its first disk.
    const first = disk === 'kept' ? 1 : incarnation;
    this.servers.set(node, { node, disk: before?.disk ?? first, log: before?.log ?? new Map(), ...memory });
  }

  #fault({ node, fault, settings, at }: EventOf<'fault'>): void {
    const { diskDelay, diskLies } = conditionsOf({ [fault]: settings });
    const server = this.servers.get(node);
    this.hasLyingDisk ||= diskLies;
    this.hasSoundDisks &&= !diskLies;
    if (diskDelay > 0) this.#slow.set(node, diskDelay);
    else if (fault === 'slow-disk') this.#slow.delete(node);
    if (fault === 'freeze' && server !== undefined)
      server.frozenUntil = Math.max(server.frozenUntil, at + Number(settings.duration));
  }

  #sync(server: LedgerServer, seq: number): void {
    const records = server.unsynced.shift() ?? [];
    const reader = readerOf(this.#header.protocol);
    // A damaged disk may lose even its first record. Its server cannot tell it from an erased one, and names it anew.
    const named = this.hasSoundDisks ? 0 : Math.max(0, ...records.map((record) => reader?.log?.diskOf(record) ?? 0));
    if (named > server.disk) Object.assign(server, { disk: named, log: new Map() });
    const { node, disk, log } = server;
    this.records.push(...records.map((record) => ({ ...record, node, disk })));
    if (reader === null) return;
    for (const record of records) {
      log.delete(reader.slotOf(record));
      for (const vote of votesIn(this.#header, node, [record])) log.set(vote.slot, vote);
    }
    const upTo = (slot: number): LedgerVote[] => [...log.values()].filter((entry) => entry.slot <= slot);
    for (const vote of votesIn(this.#header, node, records)) {
      this.votes.push({ ...vote, disk, seq });
      if (vote.counts)
        this.#ballots.push({ ...vote, disk, subject: vote.value, entries: reader.log ? upTo(vote.slot) : [vote] });
    }
    for (const history of records.flatMap((record) => reader.log?.historyOf?.(record) ?? [])) {
      // A mutant's follower can keep another history than its leader's, who saves it first.
      const first = this.#ballots.find(({ subject, rank }) => subject === 'history' && sameRank(rank, history.rank));
      const [own, leaders] = [log.get(history.slot), first?.entries.find(({ slot }) => slot === history.slot)];
      if (own && leaders && !isSameVote(own, leaders)) continue;
      this.#ballots.push({ ...history, node, disk, subject: 'history', entries: upTo(history.slot) });
    }
    while (this.#decideOne(seq));
  }

  #decideOne(seq: number): boolean {
    const isOpen = (entry: LedgerVote): boolean => !this.decided.some((one) => isSameVote(one.entry, entry));
    this.#ballots = this.#ballots.filter(({ entries }) => entries.some(isOpen)).sort((a, b) => b.slot - a.slot);
    for (const by of this.#ballots) {
      const open = by.entries.filter(isOpen);
      const groups = this.groupsAt(by.slot, open);
      const alike = this.#ballots.filter(
        ({ slot, rank, subject }) => slot === by.slot && subject === by.subject && sameRank(rank, by.rank),
      );
      if (!this.formQuorum(groups, alike)) continue;
      const quorum = this.among(groups.flat(), alike);
      this.decided.push(...open.map((entry) => ({ entry, seq, by, quorum, groups })));
      return true;
    }
    return false;
  }
}
