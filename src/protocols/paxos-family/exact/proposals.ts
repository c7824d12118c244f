/**
 * Finds every proposal that a slot has or can still get without a new ballot: votes on disk, accepts in flight, and
 * what a proposer in phase 1 may go on to propose. A new ballot only repeats one of these, unless its quorum reports no
 * vote at all (*Paxos Made Simple*, P2c).
 */
import type { NodeId } from '#protocols/kit/protocol.ts';
import { isQuorum, type QuorumSystem } from '#protocols/kit/votes/quorum.ts';
import { compareBallots, NO_BALLOT, sameBallot, type Ballot } from '../ballot.ts';

export const GAP_FILLER = 'no-op';

/** A null value stands for whatever is requested next. */
export interface SlotVote {
  readonly ballot: Ballot;
  readonly value: string | null;
}

/** What a promise says about the slot. */
export interface PromiseReport {
  readonly vote: SlotVote | null;
  /** Whether it reports a vote in a later slot, which makes a leader fill this slot with a no-op if it is empty. */
  readonly hasLaterVote: boolean;
}

export interface SlotAcceptor extends PromiseReport {
  readonly node: NodeId;
  readonly promised: Ballot;
}

/** A ballot whose proposer has not picked a value for the slot yet. */
export interface OpenBallot {
  readonly ballot: Ballot;
  readonly promisedBy: readonly NodeId[];
  /** The highest vote in the promises received so far. */
  readonly report: PromiseReport;
  /** The proposer's own value; null if it takes the next request. */
  readonly wanted: string | null;
  readonly promisesInFlight: readonly (PromiseReport & { readonly node: NodeId })[];
  /** The acceptors that can still receive a prepare and would answer it. */
  readonly canAsk: readonly NodeId[];
}

export interface SlotState {
  readonly quorums: QuorumSystem;
  /** Running acceptors come first, so that schedules need few restarts. */
  readonly acceptors: readonly SlotAcceptor[];
  /** Each proposer, with the value that it is trying to have chosen. */
  readonly proposers: readonly { readonly node: NodeId; readonly wanted: string | null }[];
  /** The accepts that are in flight or can be resent. */
  readonly accepts: readonly (SlotVote & { readonly to: NodeId })[];
  readonly openBallots: readonly OpenBallot[];
}

export interface SlotProposal extends SlotVote {
  readonly holders: readonly NodeId[];
  /** The other acceptors that can still vote for it. */
  readonly takers: readonly NodeId[];
  /** How an open ballot comes to make this proposal; null if it has been made. */
  readonly origin: {
    /** The acceptors whose promises must arrive, in order. */
    readonly hear: readonly NodeId[];
    /** A lower proposal that the first of them must accept beforehand. */
    readonly after: SlotProposal | null;
  } | null;
}

export function slotProposals(state: SlotState): readonly SlotProposal[] {
  const { acceptors, accepts, openBallots } = state;
  const proposals: SlotProposal[] = [];
  for (const { ballot, value } of [...acceptors.flatMap(({ vote }) => vote ?? []), ...accepts]) {
    if (proposals.some((known) => sameBallot(known.ballot, ballot))) continue;
    const holders = acceptors.filter(({ vote }) => sameBallot(ballotOf(vote), ballot)).map(({ node }) => node);
    const takers = willing(state, ballot).filter(
      (node) => !holders.includes(node) && accepts.some((one) => one.to === node && sameBallot(one.ballot, ballot)),
    );
    proposals.push({ ballot, value, holders, takers, origin: null });
  }
  // In ascending order, because a lower ballot's proposal can still end up in a promise to a higher one.
  for (const open of openBallots.toSorted((a, b) => compareBallots(a.ballot, b.ballot)))
    proposals.push(...proposalsOf(open, state, proposals));
  return proposals;
}

interface PossiblePromise extends PromiseReport {
  readonly node: NodeId;
  readonly after: SlotProposal | null;
}

function proposalsOf(open: OpenBallot, state: SlotState, lower: readonly SlotProposal[]): SlotProposal[] {
  const { ballot, promisedBy, report } = open;
  const asked = state.acceptors.filter(({ node }) => open.canAsk.includes(node));
  const ready = [...open.promisesInFlight, ...asked].map((one): PossiblePromise => ({ ...one, after: null }));
  const later = lower
    .filter((one) => compareBallots(one.ballot, ballot) < 0)
    .flatMap((after) =>
      asked
        .filter(({ node }) => after.takers.includes(node))
        .map(({ node }): PossiblePromise => ({ node, vote: after, hasLaterVote: false, after })),
    );
  const found: SlotProposal[] = [];
  const add = (value: string | null, first: PossiblePromise | null, fits: (one: PromiseReport) => boolean): void => {
    if (!fits(report) || found.some((known) => known.value === value)) return;
    const others = ready.filter(fits).map(({ node }) => node);
    const hear = quorumPrefix(state, 1, first === null ? [] : [first.node], others, promisedBy);
    if (hear === null) return;
    const origin = { hear, after: first?.after ?? null };
    found.push({ ballot, value, holders: [], takers: willing(state, ballot), origin });
  };
  if (report.vote !== null) add(report.vote.value, null, isAtMost(report.vote.ballot));
  for (const one of [...ready, ...later]) if (one.vote !== null) add(one.vote.value, one, isAtMost(one.vote.ballot));
  add(open.wanted, null, isUnused);
  const gap = ready.find(isGap);
  if (isGap(report) || gap !== undefined) add(GAP_FILLER, isGap(report) ? null : gap!, isAtMost(NO_BALLOT));
  return found;
}

export function isAtMost(ballot: Ballot): (report: PromiseReport) => boolean {
  return ({ vote }) => compareBallots(ballotOf(vote), ballot) <= 0;
}

export function isUnused({ vote, hasLaterVote }: PromiseReport): boolean {
  return vote === null && !hasLaterVote;
}

export function isGap({ vote, hasLaterVote }: PromiseReport): boolean {
  return vote === null && hasLaterVote;
}

/**
 * Returns `first`, followed by as few of `others` as make a quorum together with `counted`; null if they make none.
 */
export function quorumPrefix(
  { quorums, acceptors }: SlotState,
  phase: 1 | 2,
  first: readonly NodeId[],
  others: readonly NodeId[],
  counted: readonly NodeId[] = [],
): readonly NodeId[] | null {
  const voters = acceptors.map(({ node }) => node).sort((a, b) => a - b);
  const picked = [...new Set(first)];
  const isEnough = (): boolean => isQuorum(quorums, phase, voters, [...counted, ...picked]);
  for (const node of others) if (!isEnough() && !picked.includes(node) && !counted.includes(node)) picked.push(node);
  return isEnough() ? picked : null;
}

function willing({ acceptors }: SlotState, ballot: Ballot): NodeId[] {
  return acceptors.filter(({ promised }) => compareBallots(promised, ballot) <= 0).map(({ node }) => node);
}

function ballotOf(vote: SlotVote | null): Ballot {
  return vote?.ballot ?? NO_BALLOT;
}
