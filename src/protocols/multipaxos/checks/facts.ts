/**
 * The history that the Multi-Paxos invariants keep: plain data, copied on write (`owner`). A `seq` is the number
 * of the event that established a fact.
 */
import { NO_BALLOT, formatBallot } from '../../paxos-family/ballot.ts';
import type { Ballot } from '../../paxos-family/ballot.ts';
import { appended } from '#util/appended.ts';
import { createBounded, forkBounded } from '#util/bounded.ts';
import type { Bounded } from '#util/bounded.ts';
import { forkClientFacts, createClientFacts, type ClientFacts } from '#protocols/log-service/client/checks.ts';
import { applyOperation, createDatabase } from '#protocols/log-service/database/database.ts';
import type { Database } from '#protocols/log-service/database/database.ts';
import { createArchive, deletePaged, forkPaged, getPaged, setPaged } from '#util/paged.ts';
import type { Paged } from '#util/paged.ts';
import { ENGINE_VOTES } from '#protocols/kit/engine.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { NO_EVENT } from '#protocols/kit/proofs/violation.ts';
import type { LogCommand, Member } from '#protocols/log-service/command.ts';
import { EMPTY_SORTED, getSorted, sortedValues, withSorted, type SortedMap } from '#util/sorted-map.ts';
import { rankKey } from '#protocols/kit/votes/rank.ts';
import type { MultiPaxosConfig } from '../machine/config.ts';

/** The numbers of applied slots and of ballots that an engine which `forgets` remembers. */
const SLOTS_KEPT = 2_000;
const BALLOTS_KEPT = 20_000;

export interface CommandVote {
  readonly ballot: Ballot;
  readonly text: string;
  readonly seq: number;
}

export interface PromisePiece extends Member {
  readonly from: number;
  /** The first slot of the next piece; 0 if this piece covers every slot from `from` on. */
  readonly next: number;
  /** The piece omits the slots up to this one. */
  readonly edge: number;
  /** The votes that the piece reports, by slot. */
  readonly votes: Paged<CommandVote>;
  readonly seq: number;
}

export interface MultiPaxosServerFacts {
  config: MultiPaxosConfig;
  incarnation: number;
  startSeq: number;
  /** The incarnation in which the current disk was created. */
  diskId: number;
  /** The promised ballot on disk. `round` is the highest round on disk. */
  saved: Ballot;
  savedSeq: number;
  round: number;
  roundSeq: number;
  /** The highest ballot that the server has announced as promised or accepted, with this disk. */
  told: Ballot;
  toldSeq: number;
  /** The last vote on disk, by slot. `toldVotes` has the last vote announced. */
  cast: Paged<CommandVote>;
  toldVotes: Paged<CommandVote>;
  applied: number;
  appliedSeq: number;
  candidacy: { readonly ballot: Ballot; readonly promises: readonly PromisePiece[] };
}

export interface CommandProposal extends CommandVote {
  readonly command: LogCommand;
}

export interface CountedVoter extends Member {
  readonly seq: number;
}

export interface CommandTally {
  /** The fork that may add voters. */
  readonly owner: object;
  readonly ballot: Ballot;
  /** The command voted for. Empty up to engine 3, which counted all votes of a ballot together. */
  readonly text: string;
  voters: readonly CountedVoter[];
}

export interface ChosenCommandFact extends CommandVote {
  readonly nodes: readonly NodeId[];
  readonly seqs: readonly number[];
}

export interface MultiPaxosSlotFacts {
  /** The fork that may mutate this record. Other forks copy it first. */
  readonly owner: object;
  /** Both by `rankKey`. An endless election has any number of ballots. */
  proposals: SortedMap<number, CommandProposal>;
  tallies: SortedMap<number, readonly CommandTally[]>;
  chosen: ChosenCommandFact | null;
  /** The first command that a server learned before any was chosen. */
  early: (CommandVote & { readonly node: NodeId }) | null;
}

/** The acceptors from slot `from` on, and the event that chose them. */
export interface MembershipFact {
  readonly from: number;
  readonly members: readonly Member[];
  readonly nodes: readonly NodeId[];
  readonly seq: number;
}

/** The result of applying the chosen slots in order. Every replica must agree with it. */
interface Reference {
  applied: number;
  appliedSeq: number;
  readonly database: Database;
  /** Ascending by slot. */
  configs: readonly MembershipFact[];
}

/** For one ballot, the incarnation in which its proposer prepared it, once per disk ID. */
type Preparations = readonly { readonly diskId: number; readonly incarnation: number; readonly seq: number }[];

export interface MultiPaxosFacts extends ClientFacts {
  readonly engine: number;
  readonly config: MultiPaxosConfig;
  readonly servers: Map<NodeId, MultiPaxosServerFacts>;
  readonly slots: Paged<MultiPaxosSlotFacts>;
  readonly reference: Reference;
  /** The key is `rankKey`. */
  readonly prepared: Bounded<Preparations>;
}

export function createFacts(
  nodes: readonly NodeId[],
  config: MultiPaxosConfig,
  engine: number,
  forgets = false,
): MultiPaxosFacts {
  const members = nodes.map((node) => ({ node, diskId: 1 }));
  const configs = [{ from: 1, members, nodes, seq: NO_EVENT }];
  return {
    engine,
    config,
    ...createClientFacts(forgets),
    servers: new Map(),
    slots: createArchive(),
    reference: { applied: 0, appliedSeq: NO_EVENT, database: createDatabase(), configs },
    prepared: createBounded(forgets ? BALLOTS_KEPT : Infinity),
  };
}

export function forkFacts(facts: MultiPaxosFacts): MultiPaxosFacts {
  const servers = new Map<NodeId, MultiPaxosServerFacts>();
  for (const [node, server] of facts.servers) {
    servers.set(node, { ...server, cast: forkPaged(server.cast), toldVotes: forkPaged(server.toldVotes) });
  }
  const service = forkClientFacts(facts);
  return {
    ...facts,
    ...service,
    servers,
    slots: forkPaged(facts.slots),
    reference: { ...facts.reference, ...service.reference },
    prepared: forkBounded(facts.prepared),
  };
}

export function serverOf(facts: MultiPaxosFacts, node: NodeId): MultiPaxosServerFacts {
  const known = facts.servers.get(node);
  if (known !== undefined) return known;
  const fresh: MultiPaxosServerFacts = {
    config: facts.config,
    incarnation: 0,
    startSeq: NO_EVENT,
    diskId: 1,
    saved: NO_BALLOT,
    savedSeq: NO_EVENT,
    round: 0,
    roundSeq: NO_EVENT,
    told: NO_BALLOT,
    toldSeq: NO_EVENT,
    cast: createArchive(),
    toldVotes: createArchive(),
    applied: 0,
    appliedSeq: NO_EVENT,
    candidacy: { ballot: NO_BALLOT, promises: [] },
  };
  facts.servers.set(node, fresh);
  return fresh;
}

const NO_SLOT: MultiPaxosSlotFacts = {
  owner: {},
  proposals: EMPTY_SORTED,
  tallies: EMPTY_SORTED,
  chosen: null,
  early: null,
};

/** Returns a writable record for a slot, creating it if needed. */
export function slotOf({ slots, forgets }: MultiPaxosFacts, slot: number): MultiPaxosSlotFacts {
  const known = getPaged(slots, slot);
  if (known?.owner === slots.owner) return known;
  // Evict here too, because a violation can stop `advance` at one slot.
  if (forgets && known === undefined && slot > 2 * SLOTS_KEPT) deletePaged(slots, slot - 2 * SLOTS_KEPT);
  const { proposals, tallies, chosen, early } = known ?? NO_SLOT;
  const own = { owner: slots.owner, proposals, tallies, chosen, early };
  setPaged(slots, slot, own);
  return own;
}

export function proposalAt({ proposals }: MultiPaxosSlotFacts, ballot: Ballot): CommandProposal | null {
  return getSorted(proposals, rankKey(ballot)) ?? null;
}

export function addProposal(record: MultiPaxosSlotFacts, proposal: CommandProposal): void {
  record.proposals = withSorted(record.proposals, rankKey(proposal.ballot), proposal);
}

/** Returns a slot's proposals in the order made. */
export function proposalsIn({ proposals }: MultiPaxosSlotFacts): readonly CommandProposal[] {
  // Most slots have one proposal.
  if (proposals.isLeaf && proposals.items.length === 1) return proposals.items;
  return sortedValues(proposals).sort((a, b) => a.seq - b.seq);
}

export function tallyFor(
  facts: MultiPaxosFacts,
  record: MultiPaxosSlotFacts,
  vote: Pick<CommandVote, 'ballot' | 'text'>,
): CommandTally {
  const known = knownTally(facts, record, vote);
  const { owner, tallies } = record;
  if (known?.owner === owner) return known;
  const own = { owner, ballot: vote.ballot, text: tallied(facts, vote.text), voters: known?.voters ?? [] };
  const others = getSorted(tallies, rankKey(vote.ballot))?.filter((tally) => tally !== known) ?? [];
  record.tallies = withSorted(tallies, rankKey(vote.ballot), appended(others, own));
  return own;
}

export function votersFor(
  facts: MultiPaxosFacts,
  record: MultiPaxosSlotFacts | undefined,
  vote: Pick<CommandVote, 'ballot' | 'text'>,
): readonly CountedVoter[] {
  return record === undefined ? [] : (knownTally(facts, record, vote)?.voters ?? []);
}

function knownTally(
  facts: MultiPaxosFacts,
  { tallies }: MultiPaxosSlotFacts,
  { ballot, text }: Pick<CommandVote, 'ballot' | 'text'>,
): CommandTally | undefined {
  const own = tallied(facts, text);
  return getSorted(tallies, rankKey(ballot))?.find((tally) => tally.text === own);
}

function tallied({ engine }: MultiPaxosFacts, text: string): string {
  return engine < ENGINE_VOTES ? '' : text;
}

/** Returns a slot's acceptors, or the latest known acceptors if its membership is not settled yet. */
export function configAt({ reference }: MultiPaxosFacts, slot: number): MembershipFact {
  const { configs } = reference;
  for (let i = configs.length - 1; i > 0; i--) if (configs[i]!.from <= slot) return configs[i]!;
  return configs[0]!;
}

export function isMember({ members }: MembershipFact, node: NodeId, diskId: number): boolean {
  for (const member of members) if (member.node === node) return member.diskId === diskId;
  return false;
}

export function advance(facts: MultiPaxosFacts): void {
  for (let slot = facts.reference.applied + 1; ; slot++) {
    const known = getPaged(facts.slots, slot);
    const chosen = known?.chosen;
    if (known === undefined || chosen == null) return;
    const command = proposalsIn(known).find(({ text }) => text === chosen.text)?.command;
    if (command === undefined) return;
    applyToReference(facts, slot, command, chosen.seqs.at(-1)!);
  }
}

/** @param seq the event that chose the slot */
function applyToReference(facts: MultiPaxosFacts, slot: number, command: LogCommand, seq: number): void {
  applyTo(facts, slot, command, seq);
  const old = slot - SLOTS_KEPT;
  if (!facts.forgets || old <= 0) return;
  deletePaged(facts.slots, old);
  for (const server of facts.servers.values()) {
    deletePaged(server.cast, old);
    deletePaged(server.toldVotes, old);
  }
}

function applyTo({ config, reference }: MultiPaxosFacts, slot: number, command: LogCommand, seq: number): void {
  if (command.type === 'operation') {
    const { client, session, sequence, operation } = command;
    applyOperation(reference.database, client, session, sequence, operation);
  } else if (command.type === 'members') {
    const { members } = command;
    const nodes = members.map((member) => member.node);
    reference.configs = [...reference.configs, { from: slot + config.window, members, nodes, seq }];
  }
  reference.applied = slot;
  reference.appliedSeq = seq;
}

export function formatVote({ ballot, text }: Pick<CommandVote, 'ballot' | 'text'>): string {
  return `${formatBallot(ballot)} ${JSON.stringify(text)}`;
}
