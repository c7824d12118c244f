/**
 * The history that the Paxos invariants keep: plain data, bounded, copied on write (`owner`). A `seq` is the number of
 * the event that established a fact.
 */
import { NO_BALLOT, sameBallot } from '../../paxos-family/ballot.ts';
import type { Ballot } from '../../paxos-family/ballot.ts';
import { createBounded, forkBounded, getBounded, setBounded } from '#util/bounded.ts';
import type { Bounded } from '#util/bounded.ts';
import { createPaged, forkPaged, getPaged, setPaged } from '#util/paged.ts';
import type { Paged } from '#util/paged.ts';
import type { NodeId } from '#kit/protocol.ts';
import { NO_EVENT } from '#kit/proofs/violation.ts';
import type { PaxosConfig } from '../machine/config.ts';

/** Number of instances remembered. The oldest is evicted first, and no longer checked. */
const INSTANCES_MAX = 2_000;

interface VoteFact {
  readonly ballot: Ballot;
  readonly value: string;
  readonly seq: number;
  /** Whether the vote was announced or found on disk at a restart. Until then, a crash may have lost it. */
  certain: boolean;
}

export interface AcceptorFacts {
  saved: Ballot;
  savedSeq: number;
  /** The highest ballot that the acceptor announced as promised or accepted. */
  told: Ballot;
  toldSeq: number;
  /** The acceptor's votes, in the order cast. */
  readonly votes: VoteFact[];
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

export interface InstanceFacts {
  /** The fork that may mutate this record. Other forks copy it first. */
  readonly owner: object;
  readonly wanted: { readonly value: string; readonly seq: number }[];
  readonly prepared: {
    readonly ballot: Ballot;
    readonly node: NodeId;
    readonly incarnation: number;
    readonly seq: number;
  }[];
  readonly promises: PromiseFact[];
  readonly values: ValueFact[];
  /** Each acceptor's promises and votes, indexed by node ID. */
  readonly acceptors: (AcceptorFacts | undefined)[];
  readonly tallies: ValueTally[];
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

export function createFacts(nodes: readonly NodeId[], config: PaxosConfig, engine: number): PaxosFacts {
  const configs: ConfigFact[] = [];
  const first = configFact(nodes, config);
  for (const node of nodes) configs[node] = first;
  return { engine, nodes, configs, incarnations: [], rounds: [], instances: createBounded(), forgotten: createPaged() };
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
    setBounded(instances, instance, own, INSTANCES_MAX);
    return own;
  }
  if (isForgotten(facts, instance)) return null;
  const fresh = createInstance(owner);
  remember(facts, instance, fresh);
  return fresh;
}

function createInstance(owner: object): InstanceFacts {
  return { owner, wanted: [], prepared: [], promises: [], values: [], acceptors: [], tallies: [], chosen: null };
}

function remember(facts: PaxosFacts, instance: number, record: InstanceFacts): void {
  const gone = setBounded(facts.instances, instance, record, INSTANCES_MAX);
  if (gone >= 0) forget(facts, gone);
}

function copyOf(known: InstanceFacts, owner: object): InstanceFacts {
  const { wanted, prepared, promises, values, acceptors, tallies, chosen } = known;
  return {
    owner,
    wanted: wanted.slice(),
    prepared: prepared.slice(),
    promises: promises.slice(),
    values: values.map((value) => ({ ...value })),
    acceptors: acceptors.map((one) => one && { ...one, votes: one.votes.map((vote) => ({ ...vote })) }),
    tallies: tallies.map((tally) => ({ ...tally, voters: tally.voters.slice(), seqs: tally.seqs.slice() })),
    chosen,
  };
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
  const fresh = { saved: NO_BALLOT, savedSeq: NO_EVENT, told: NO_BALLOT, toldSeq: NO_EVENT, votes: [] };
  record.acceptors[node] = fresh;
  return fresh;
}

export function voteAt({ votes }: AcceptorFacts, ballot: Ballot): VoteFact | null {
  for (const vote of votes) if (sameBallot(vote.ballot, ballot)) return vote;
  return null;
}

export function voteFor({ votes }: AcceptorFacts, ballot: Ballot, value: string): VoteFact | null {
  for (const vote of votes) if (sameBallot(vote.ballot, ballot) && vote.value === value) return vote;
  return null;
}

export function valueAt({ values }: InstanceFacts, ballot: Ballot): ValueFact | null {
  for (const value of values) if (sameBallot(value.ballot, ballot)) return value;
  return null;
}

export function tallyFor(record: InstanceFacts, ballot: Ballot, value: string): ValueTally {
  for (const tally of record.tallies) if (tally.value === value && sameBallot(tally.ballot, ballot)) return tally;
  const fresh = { ballot, value, voters: [], seqs: [] };
  record.tallies.push(fresh);
  return fresh;
}
