/**
 * The history that the Paxos invariants keep: plain data, copied on write (`owner`). A `seq` is the number of
 * the event that established a fact.
 */
import { NO_BALLOT } from '../../paxos-family/ballot.ts';
import type { Ballot } from '../../paxos-family/ballot.ts';
import { createBounded, forkBounded, getBounded, setBounded } from '#util/bounded.ts';
import type { Bounded } from '#util/bounded.ts';
import { createPaged, forkPaged, getPaged, setPaged } from '#util/paged.ts';
import type { Paged } from '#util/paged.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { NO_EVENT } from '#protocols/kit/proofs/violation.ts';
import { EMPTY_SORTED, getSorted, sortedValues, withSorted, type SortedMap } from '#util/sorted-map.ts';
import { rankKey } from '#protocols/kit/votes/rank.ts';
import type { PaxosConfig } from '../machine/config.ts';

/** Number of instances that an engine which `forgets` remembers. It does not check an evicted one. */
const INSTANCES_MAX = 2_000;

interface VoteFact {
  readonly ballot: Ballot;
  readonly value: string;
  readonly seq: number;
  /** Whether the vote was announced or found on disk at a restart. Until then, a crash may have lost it. */
  readonly certain: boolean;
}

export interface AcceptorFacts {
  saved: Ballot;
  savedSeq: number;
  /** The highest ballot that the acceptor announced as promised or accepted. */
  told: Ballot;
  toldSeq: number;
  /** The acceptor's votes by `rankKey`. Only a faulty one has several in a ballot. */
  votes: SortedMap<number, readonly VoteFact[]>;
}

export interface PromiseFact {
  readonly node: NodeId;
  readonly ballot: Ballot;
  readonly acceptedBallot: Ballot;
  readonly acceptedValue: string;
  readonly seq: number;
}

/** The first value seen at a ballot, and the node that proposed or accepted it. */
interface ValueFact {
  readonly ballot: Ballot;
  readonly value: string;
  readonly node: NodeId;
  readonly did: 'proposed' | 'accepted';
  readonly seq: number;
  /** Whether the proposal's safety has been checked. */
  judged: boolean;
}

export interface ValueTally {
  readonly ballot: Ballot;
  readonly value: string;
  readonly voters: NodeId[];
  readonly seqs: number[];
}

/** The first chosen value. `by` is the quorum, or the learner that reported it. */
export interface ChosenFact {
  readonly ballot: Ballot;
  readonly value: string;
  readonly by: NodeId | readonly NodeId[];
  readonly seqs: readonly number[];
}

interface BallotFacts {
  /** The fork that may mutate this record. */
  readonly owner: object;
  /** The first prepare. */
  prepared: { readonly node: NodeId; readonly incarnation: number; readonly seq: number } | null;
  readonly promises: PromiseFact[];
  value: ValueFact | null;
  readonly tallies: ValueTally[];
}

export interface InstanceFacts {
  /** The fork that may mutate this record. Other forks copy it first. */
  readonly owner: object;
  readonly wanted: { readonly value: string; readonly seq: number }[];
  /** By `rankKey`. An endless duel has any number of them. */
  ballots: SortedMap<number, BallotFacts>;
  /** Each acceptor's promises and votes, indexed by node ID. */
  readonly acceptors: (AcceptorFacts | undefined)[];
  chosen: ChosenFact | null;
}

export interface ConfigFact {
  readonly config: PaxosConfig;
  readonly acceptors: readonly NodeId[];
}

export interface PaxosFacts {
  readonly engine: number;
  readonly nodes: readonly NodeId[];
  /** By node: the configuration, the number of starts, and the highest round on disk. */
  readonly configs: (ConfigFact | undefined)[];
  readonly incarnations: (number | undefined)[];
  readonly rounds: ({ readonly round: number; readonly seq: number } | undefined)[];
  readonly instances: Bounded<InstanceFacts>;
  /** A bit set of the evicted instances, 32 per number. */
  readonly forgotten: Paged<number>;
}

export function createFacts(
  nodes: readonly NodeId[],
  config: PaxosConfig,
  engine: number,
  forgets = false,
): PaxosFacts {
  const configs: ConfigFact[] = [];
  const first = configFact(nodes, config);
  for (const node of nodes) configs[node] = first;
  const instances = createBounded<InstanceFacts>(forgets ? INSTANCES_MAX : Infinity);
  return { engine, nodes, configs, incarnations: [], rounds: [], instances, forgotten: createPaged() };
}

export function forkFacts({
  engine,
  nodes,
  configs,
  incarnations,
  rounds,
  instances,
  forgotten,
}: PaxosFacts): PaxosFacts {
  return {
    engine,
    nodes,
    configs: configs.slice(),
    incarnations: incarnations.slice(),
    rounds: rounds.slice(),
    instances: forkBounded(instances),
    forgotten: forkPaged(forgotten),
  };
}

export function configFact(nodes: readonly NodeId[], config: PaxosConfig): ConfigFact {
  return { config, acceptors: nodes.filter((_, i) => config.roles[i]!.includes('acceptor')) };
}

/** Returns a writable record for an instance, creating it if needed; `null` if it was evicted. */
export function instanceOf(facts: PaxosFacts, instance: number): InstanceFacts | null {
  const { instances } = facts;
  const { owner } = instances.records;
  const known = getBounded(instances, instance);
  if (known !== undefined) {
    if (known.owner === owner) return known;
    const own = copyOf(known, owner);
    setBounded(instances, instance, own);
    return own;
  }
  if (isForgotten(facts, instance)) return null;
  const fresh = createInstance(owner);
  remember(facts, instance, fresh);
  return fresh;
}

function createInstance(owner: object): InstanceFacts {
  return { owner, wanted: [], ballots: EMPTY_SORTED, acceptors: [], chosen: null };
}

function remember(facts: PaxosFacts, instance: number, record: InstanceFacts): void {
  const gone = setBounded(facts.instances, instance, record);
  if (gone >= 0) forget(facts, gone);
}

function copyOf({ wanted, ballots, acceptors, chosen }: InstanceFacts, owner: object): InstanceFacts {
  return { owner, wanted: wanted.slice(), ballots, acceptors: acceptors.map((one) => one && { ...one }), chosen };
}

/** Returns a writable record for a ballot, creating it if needed. */
export function ballotOf(record: InstanceFacts, ballot: Ballot): BallotFacts {
  const { owner, ballots } = record;
  const known = getSorted(ballots, rankKey(ballot));
  if (known?.owner === owner) return known;
  const own = {
    owner,
    prepared: known?.prepared ?? null,
    promises: known?.promises.slice() ?? [],
    value: known?.value ? { ...known.value } : null,
    tallies: known?.tallies.map((one) => ({ ...one, voters: one.voters.slice(), seqs: one.seqs.slice() })) ?? [],
  };
  record.ballots = withSorted(ballots, rankKey(ballot), own);
  return own;
}

function forget({ forgotten }: PaxosFacts, instance: number): void {
  const at = Math.floor(instance / 32);
  setPaged(forgotten, at, (getPaged(forgotten, at) ?? 0) | (1 << (instance % 32)));
}

export function isForgotten({ forgotten }: PaxosFacts, instance: number): boolean {
  return ((getPaged(forgotten, Math.floor(instance / 32)) ?? 0) & (1 << (instance % 32))) !== 0;
}

export function acceptorOf(record: InstanceFacts, node: NodeId): AcceptorFacts {
  const known = record.acceptors[node];
  if (known !== undefined) return known;
  const fresh = { saved: NO_BALLOT, savedSeq: NO_EVENT, told: NO_BALLOT, toldSeq: NO_EVENT, votes: EMPTY_SORTED };
  record.acceptors[node] = fresh;
  return fresh;
}

export function voteAt({ votes }: AcceptorFacts, ballot: Ballot): VoteFact | null {
  return getSorted(votes, rankKey(ballot))?.[0] ?? null;
}

export function voteFor({ votes }: AcceptorFacts, ballot: Ballot, value: string): VoteFact | null {
  return getSorted(votes, rankKey(ballot))?.find((vote) => vote.value === value) ?? null;
}

/** Adds a vote, or replaces that for the same ballot and value. */
export function setVote(acceptor: AcceptorFacts, vote: VoteFact): void {
  const key = rankKey(vote.ballot);
  const known = getSorted(acceptor.votes, key) ?? [];
  const at = known.findIndex(({ value }) => value === vote.value);
  acceptor.votes = withSorted(acceptor.votes, key, at < 0 ? [...known, vote] : known.with(at, vote));
}

/** Returns the votes strictly between two ballots, in the order cast. */
export function votesBetween({ votes }: AcceptorFacts, low: Ballot, high: Ballot): VoteFact[] {
  return sortedValues(votes, [rankKey(low) + 1, rankKey(high) - 1])
    .flat()
    .sort((a, b) => a.seq - b.seq);
}

/** Returns a tally that must not be changed. */
export function knownTally({ ballots }: InstanceFacts, ballot: Ballot, value: string): ValueTally | undefined {
  return getSorted(ballots, rankKey(ballot))?.tallies.find((tally) => tally.value === value);
}

export function tallyFor(record: InstanceFacts, ballot: Ballot, value: string): ValueTally {
  const { tallies } = ballotOf(record, ballot);
  for (const tally of tallies) if (tally.value === value) return tally;
  const fresh = { ballot, value, voters: [], seqs: [] };
  tallies.push(fresh);
  return fresh;
}
