/**
 * The Paxos variables as observed in a running cluster: `maxBal` by acceptor, and all messages ever sent. A ballot is
 * packed into one number that preserves order, and so is an acceptor (a server and its disk ID).
 *
 * `maxVBal` and `maxVal` are derived: an acceptor's last vote is its highest (invariant *LastVote*), so a promise
 * reports its highest vote below that ballot.
 */
import { isBallot } from '../ballot.ts';
import type { Ballot } from '../ballot.ts';
import { nameOf, NODES_MAX } from '#protocols/kit/protocol.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { appended } from '#util/appended.ts';
import { NO_EVENT } from '#protocols/kit/proofs/violation.ts';
import { EMPTY_SORTED, getSorted, sortedSelector, sortedValues, withSorted, type SortedMap } from '#util/sorted-map.ts';

/** The radix for packing a node ID with a round or a disk ID. */
const NODES = NODES_MAX + 1;
/** Number of ballots in the lists of phase 1 and of a slot. The lowest is evicted first. */
export const BALLOTS_MAX = 64;

export const NONE = -1;

export function numberOf(ballot: Ballot): number {
  return isBallot(ballot) ? ballot.round * NODES + ballot.node : NONE;
}

export function nameOfBallot(ballot: number): string {
  return ballot < 0 ? '–' : `${Math.floor(ballot / NODES)}.${ballot % NODES}`;
}

export function proposerOf(ballot: number): NodeId {
  return ballot % NODES;
}

/** Packs a server and its disk ID (src/protocols/log-service/command.ts) into an acceptor number. */
export function acceptorOf(node: NodeId, diskId: number): number {
  return diskId * NODES + node;
}

export function nodeOf(acceptor: number): NodeId {
  return acceptor % NODES;
}

/** Formats an acceptor as `n3`, or `n3@2` if its disk was replaced. */
export function nameOfAcceptor(acceptor: number): string {
  const diskId = Math.floor(acceptor / NODES);
  return diskId === 1 ? nameOf(nodeOf(acceptor)) : `${nameOf(nodeOf(acceptor))}@${diskId}`;
}

/** Copies of a tally share its lists, so they are replaced and never changed. */
export interface AcceptorTally {
  acceptors: readonly number[];
  seqs: readonly number[];
}

export interface Prepared extends AcceptorTally {
  readonly ballot: number;
  readonly seq: number;
}

interface MaxBal {
  readonly acceptor: number;
  ballot: number;
  seq: number;
}

/** Where evicted ballots go. An endless duel has any number of them, and a search of the lists would be too slow. */
interface Evicted<Tally> {
  /** The tallies by ballot, which copies share; `null` in an engine that forgets them. */
  older: SortedMap<number, readonly Tally[]> | null;
  /** Ballots up to this one may have been forgotten. */
  forgotten: number;
}

export interface Phase1 extends Evicted<Prepared> {
  /** Each acceptor's maxBal, in order of first appearance. For so few acceptors, a list is much smaller than a map. */
  readonly maxBal: MaxBal[];
  readonly prepared: Prepared[];
}

/** The 2a for one value at one ballot, and the acceptors that have sent a 2b. */
export interface Phase2Proposal<Value> extends AcceptorTally {
  readonly ballot: number;
  readonly value: Value;
  /** The event of the 2a; `NO_EVENT` if the value got a vote without being proposed. */
  readonly seq: number;
}

export interface Phase2<Value> extends Evicted<Phase2Proposal<Value>> {
  proposals: Phase2Proposal<Value>[];
  chosen: Phase2Proposal<Value> | null;
  /** Promises that reported something other than the acceptor's last vote. Never changed in place. */
  misreports?: readonly { readonly acceptor: number; readonly ballot: number; readonly text: string }[];
}

export function createPhase1(forgets: boolean): Phase1 {
  return { maxBal: [], prepared: [], older: forgets ? null : EMPTY_SORTED, forgotten: NONE };
}

export function createPhase2<Value>(forgets: boolean): Phase2<Value> {
  return { proposals: [], older: forgets ? null : EMPTY_SORTED, forgotten: NONE, chosen: null };
}

export function copyPhase1({ maxBal, prepared, older, forgotten }: Phase1): Phase1 {
  return {
    maxBal: maxBal.map(({ acceptor, ballot, seq }) => ({ acceptor, ballot, seq })),
    prepared: prepared.map(copyTally),
    older,
    forgotten,
  };
}

export function copyPhase2<Value>({ proposals, older, forgotten, chosen, misreports }: Phase2<Value>): Phase2<Value> {
  const copy = { proposals: proposals.map(copyTally), older, forgotten, chosen };
  return misreports === undefined ? copy : { misreports, ...copy };
}

function copyTally<T extends AcceptorTally>(tally: T): T {
  return { ...tally };
}

/** Makes an evicted ballot's tallies writable, by copying them. Call before looking one up for `addToTally`. */
export function ownBallot<Tally extends AcceptorTally>(phase: Evicted<Tally>, ballot: number): void {
  const tallies = olderAt(phase, ballot);
  if (tallies !== undefined) phase.older = withSorted(phase.older!, ballot, tallies.map(copyTally));
}

function olderAt<Tally>({ older }: Evicted<Tally>, ballot: number): readonly Tally[] | undefined {
  return older === null || older.keys.length === 0 ? undefined : getSorted(older, ballot);
}

export function addToTally(tally: AcceptorTally, acceptor: number, seq: number): void {
  tally.acceptors = appended(tally.acceptors, acceptor);
  tally.seqs = appended(tally.seqs, seq);
}

export function knowsAcceptor({ maxBal }: Phase1, acceptor: number): boolean {
  return maxBal.some((known) => known.acceptor === acceptor);
}

export function maxBalOf({ maxBal }: Phase1, acceptor: number): MaxBal {
  for (let i = 0; i < maxBal.length; i++) if (maxBal[i]!.acceptor === acceptor) return maxBal[i]!;
  const fresh = { acceptor, ballot: NONE, seq: NO_EVENT };
  maxBal.push(fresh);
  return fresh;
}

/** Searches from the end, because most lookups are for the newest ballot. */
export function preparedAt(phase1: Phase1, ballot: number): Prepared | null {
  const { prepared } = phase1;
  for (let i = prepared.length - 1; i >= 0; i--) if (prepared[i]!.ballot === ballot) return prepared[i]!;
  return olderAt(phase1, ballot)?.[0] ?? null;
}

export function addPrepared(phase1: Phase1, ballot: number, seq: number): Prepared {
  const fresh = { ballot, seq, acceptors: [], seqs: [] };
  phase1.prepared.push(fresh);
  evictLowest(phase1, phase1.prepared);
  return fresh;
}

/** Returns a short list that has all proposals of a ballot, in the order made, and perhaps others. */
export function proposalsNear<Value>(phase2: Phase2<Value>, ballot: number): readonly Phase2Proposal<Value>[] {
  return olderAt(phase2, ballot)?.concat(phase2.proposals) ?? phase2.proposals;
}

/** Returns a ballot's first proposal or, without one, the first value voted for. */
export function proposalAt<Value>(phase2: Phase2<Value>, ballot: number): Phase2Proposal<Value> | null {
  const proposals = proposalsNear(phase2, ballot);
  for (let i = 0; i < proposals.length; i++) if (proposals[i]!.ballot === ballot) return proposals[i]!;
  return null;
}

export function addProposal<Value>(
  phase2: Phase2<Value>,
  ballot: number,
  value: Value,
  seq: number,
): Phase2Proposal<Value> {
  const fresh = { ballot, value, seq, acceptors: [], seqs: [] };
  phase2.proposals = appended(phase2.proposals, fresh);
  evictLowest(phase2, phase2.proposals);
  return fresh;
}

function evictLowest<Tally extends { readonly ballot: number }>(of: Evicted<Tally>, list: Tally[]): void {
  if (list.length <= BALLOTS_MAX) return;
  let lowest = 0;
  for (let i = 1; i < list.length; i++) if (list[i]!.ballot < list[lowest]!.ballot) lowest = i;
  const tally = list.splice(lowest, 1)[0]!;
  if (of.older === null) of.forgotten = Math.max(of.forgotten, tally.ballot);
  else of.older = withSorted(of.older, tally.ballot, [...(olderAt(of, tally.ballot) ?? []), tally]);
}

/** Selects from a range of ballots the proposals that are some acceptor's last vote. */
const lastVotesIn = sortedSelector<number, readonly Phase2Proposal<unknown>[]>((ballots) => {
  const all = ([] as Phase2Proposal<unknown>[]).concat(...ballots);
  const last = new Map<number, Phase2Proposal<unknown>>();
  for (const one of all) for (const acceptor of one.acceptors) last.set(acceptor, one);
  return [all.filter((one) => one.acceptors.some((acceptor) => last.get(acceptor) === one))];
});

/** Caches `lastVotesIn` for all evicted ballots, which nearly every search covers. */
const allLastVotes = new WeakMap<object, unknown>();

/** Returns an acceptor's highest vote below a ballot; `null` if there is none or it was forgotten. */
export function lastVote<Value>(
  { proposals, older }: Phase2<Value>,
  acceptor: number,
  below: number,
): Phase2Proposal<Value> | null {
  let last: Phase2Proposal<Value> | null = null;
  for (let i = proposals.length - 1; i >= 0; i--) {
    const proposal = proposals[i]!;
    if (proposal.ballot >= below || (last !== null && proposal.ballot <= last.ballot)) continue;
    if (proposal.acceptors.includes(acceptor)) last = proposal;
  }
  // No evicted ballot is higher than one in the list.
  if (last !== null || older === null || older.keys.length === 0) return last;
  const isAboveEvicted = proposals.some(({ ballot }) => ballot < below);
  if (isAboveEvicted && !allLastVotes.has(older)) allLastVotes.set(older, lastVotesIn(older, [-Infinity, Infinity]));
  const [evicted] = (
    isAboveEvicted ? allLastVotes.get(older) : lastVotesIn(older, [-Infinity, below - 1])
  ) as Phase2Proposal<Value>[][];
  return evicted!.findLast(({ acceptors }) => acceptors.includes(acceptor)) ?? null;
}

/** Whether an acceptor voted for a proposal, and for none later in time. */
export function isLatestVote<Value>(phase2: Phase2<Value>, acceptor: number, vote: Phase2Proposal<Value>): boolean {
  const castAt = ({ acceptors, seqs }: AcceptorTally): number => seqs[acceptors.indexOf(acceptor)] ?? NO_EVENT;
  const own = castAt(vote);
  const isNoLater = (other: AcceptorTally): boolean => castAt(other) <= own;
  if (!vote.acceptors.includes(acceptor) || !phase2.proposals.every(isNoLater)) return false;
  return phase2.older === null || sortedValues(phase2.older).flat().every(isNoLater);
}
