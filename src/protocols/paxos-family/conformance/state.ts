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

/** The radix for packing a node ID with a round or a disk ID. */
const NODES = NODES_MAX + 1;
/** Number of ballots remembered in phase 1 and per slot. The lowest is evicted first. */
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

export interface Phase1 {
  /** Each acceptor's maxBal, in order of first appearance. For so few acceptors, a list is much smaller than a map. */
  readonly maxBal: MaxBal[];
  readonly prepared: Prepared[];
  /** Ballots up to this one may have been evicted. */
  forgotten: number;
}

/** The 2a for one value at one ballot, and the acceptors that have sent a 2b. */
export interface Phase2Proposal<Value> extends AcceptorTally {
  readonly ballot: number;
  readonly value: Value;
  /** The event of the 2a; `NO_EVENT` if the value got a vote without being proposed. */
  readonly seq: number;
}

export interface Phase2<Value> {
  proposals: Phase2Proposal<Value>[];
  forgotten: number;
  chosen: Phase2Proposal<Value> | null;
  /** Promises that reported something other than the acceptor's last vote. Never changed in place. */
  misreports?: readonly { readonly acceptor: number; readonly ballot: number; readonly text: string }[];
}

export function createPhase1(): Phase1 {
  return { maxBal: [], prepared: [], forgotten: NONE };
}

export function createPhase2<Value>(): Phase2<Value> {
  return { proposals: [], forgotten: NONE, chosen: null };
}

export function copyPhase1({ maxBal, prepared, forgotten }: Phase1): Phase1 {
  return {
    maxBal: maxBal.map(({ acceptor, ballot, seq }) => ({ acceptor, ballot, seq })),
    prepared: prepared.map(copyTally),
    forgotten,
  };
}

export function copyPhase2<Value>({ proposals, forgotten, chosen, misreports }: Phase2<Value>): Phase2<Value> {
  const copy = { proposals: proposals.map(copyTally), forgotten, chosen };
  return misreports === undefined ? copy : { misreports, ...copy };
}

function copyTally<T extends AcceptorTally>(tally: T): T {
  return { ...tally };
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
export function preparedAt({ prepared }: Phase1, ballot: number): Prepared | null {
  for (let i = prepared.length - 1; i >= 0; i--) if (prepared[i]!.ballot === ballot) return prepared[i]!;
  return null;
}

export function addPrepared(phase1: Phase1, ballot: number, seq: number): Prepared {
  const fresh = { ballot, seq, acceptors: [], seqs: [] };
  phase1.prepared.push(fresh);
  forgetLowest(phase1, phase1.prepared);
  return fresh;
}

/** Returns a ballot's first proposal or, without one, the first value voted for. */
export function proposalAt<Value>({ proposals }: Phase2<Value>, ballot: number): Phase2Proposal<Value> | null {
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
  forgetLowest(phase2, phase2.proposals);
  return fresh;
}

function forgetLowest(of: { forgotten: number }, list: { readonly ballot: number }[]): void {
  if (list.length <= BALLOTS_MAX) return;
  let lowest = 0;
  for (let i = 1; i < list.length; i++) if (list[i]!.ballot < list[lowest]!.ballot) lowest = i;
  of.forgotten = Math.max(of.forgotten, list[lowest]!.ballot);
  list.splice(lowest, 1);
}

/** Returns an acceptor's highest vote below a ballot; `null` if there is none or it was evicted. */
export function lastVote<Value>(
  { proposals }: Phase2<Value>,
  acceptor: number,
  below: number,
): Phase2Proposal<Value> | null {
  let last: Phase2Proposal<Value> | null = null;
  for (let i = proposals.length - 1; i >= 0; i--) {
    const proposal = proposals[i]!;
    if (proposal.ballot >= below || (last !== null && proposal.ballot <= last.ballot)) continue;
    if (proposal.acceptors.includes(acceptor)) last = proposal;
  }
  return last;
}
