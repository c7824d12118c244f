/**
 * Decides which values a slot can still get. A proposal can win exactly if some phase-1 quorum can report it as its
 * highest vote: votes only rise, so that takes a quorum with no higher vote now, and one member of it that holds the
 * proposal or can still accept it. A value that its own ballot can still choose is such a value too, because every
 * quorum reports it afterwards.
 */
import { nodeList } from '#protocols/kit/face/listing.ts';
import type {
  Driver,
  PaperDifference,
  PaperOutcome,
  PossibleOutcome,
  SlotAnalysis,
} from '#protocols/kit/proofs/exact.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { formatBallot, NO_BALLOT, type Ballot } from '../ballot.ts';
import {
  GAP_FILLER,
  isAtMost,
  isGap,
  isUnused,
  quorumPrefix,
  slotProposals,
  type PromiseReport,
  type SlotProposal,
  type SlotState,
} from './proposals.ts';

/** The steps of a ballot in one slot, as a protocol of the family takes them. */
export interface BallotSteps {
  /**
   * Has a proposer start a ballot above every promise, and returns that ballot.
   * @param isFresh whether the proposer must give up the value that it wants now
   */
  begin(proposer: NodeId, isFresh: boolean): Ballot;
  /** Brings the acceptors' promises to the proposer, in order, and has it make its proposal. */
  prepare(ballot: Ballot, acceptors: readonly NodeId[]): void;
  accept(ballot: Ballot, acceptor: NodeId): void;
}

type Schedule = (steps: BallotSteps) => void;

export function analyseSlot<State, Message>(
  state: SlotState,
  stepsFor: (driver: Driver<State, Message>) => BallotSteps,
): SlotAnalysis<State, Message> {
  const outcomes: PossibleOutcome<State, Message>[] = [];
  const add = (value: string | null, ...schedules: readonly (Schedule | null)[]): void => {
    const directed = schedules.flatMap((schedule) =>
      schedule === null ? [] : (one: Driver<State, Message>) => schedule(stepsFor(one)),
    );
    if (directed.length > 0)
      outcomes.push({ value: value ?? '', entry: null, free: value === null, schedules: directed });
  };
  const proposals = slotProposals(state);
  for (const proposal of proposals) add(proposal.value, inOwnBallot(state, proposal), byAdoption(state, proposal));
  for (const { node, wanted } of state.proposers)
    if (wanted !== null) add(wanted, newBallot(state, node, null, isUnused, false));
  add(null, anyProposer(state, null, isUnused, true));
  const gap = state.acceptors.find(isGap);
  if (gap !== undefined) add(GAP_FILLER, anyProposer(state, gap.node, isAtMost(NO_BALLOT), false));
  const argument = argumentOf(state, outcomes);
  // The paper cannot allow more than any value.
  return outcomes.some(({ free }) => free)
    ? { outcomes, argument }
    : { outcomes, argument, paper: byPaper(state, proposals) };
}

/** The outcomes for a proposer that may hear any quorum, as one does that is not an acceptor. */
function byPaper(state: SlotState, proposals: readonly SlotProposal[]): PaperDifference {
  const outcomes: PaperOutcome[] = [];
  const add = (value: string | null, first: readonly NodeId[], fits: Fits, before: string, result: string): void => {
    const fitting = state.acceptors.filter(fits).map(({ node }) => node);
    const heard = quorumPrefix(state, 1, first, fitting)?.toSorted((a, b) => a - b);
    if (heard === undefined) return;
    const example = `${before}a proposer starts a higher ballot and hears only ${nodeList(heard)}. ${result}`;
    outcomes.push({ value: value ?? '', entry: null, free: value === null, example });
  };
  add(null, [], isUnused, '', 'That quorum reports no vote, so any value can be chosen.');
  for (const { ballot, value, holders, takers } of proposals) {
    const witness = [...holders, ...takers].slice(0, 1);
    if (witness.length === 0 || value === null) continue;
    const vote = `${value} in ballot ${formatBallot(ballot)}`;
    const before = holders.length > 0 ? '' : `${nodeList(witness)} accepts ${vote}, and then `;
    add(value, witness, isAtMost(ballot), before, `The highest vote reported is ${vote}, so ${value} can be chosen.`);
  }
  const reason =
    'In Synod a proposer always hears its own acceptor, but in the paper it need not be an acceptor at all.';
  return { reason, outcomes };
}

function inOwnBallot(state: SlotState, proposal: SlotProposal): Schedule | null {
  const voters = quorumPrefix(state, 2, [], proposal.takers, proposal.holders);
  if (voters === null) return null;
  return (steps) => {
    make(proposal, steps);
    for (const voter of voters) steps.accept(proposal.ballot, voter);
  };
}

function byAdoption(state: SlotState, proposal: SlotProposal): Schedule | null {
  const { ballot, holders, takers } = proposal;
  const witness = holders[0] ?? takers[0];
  const adopt = witness === undefined ? null : anyProposer(state, witness, isAtMost(ballot), false);
  if (adopt === null) return null;
  return (steps) => {
    make(proposal, steps);
    if (holders.length === 0) steps.accept(ballot, witness!);
    adopt(steps);
  };
}

function make({ ballot, origin }: SlotProposal, steps: BallotSteps): void {
  if (origin === null) return;
  const { hear, after } = origin;
  if (after !== null) {
    make(after, steps);
    steps.accept(after.ballot, hear[0]!);
  }
  steps.prepare(ballot, hear);
}

type Fits = (report: PromiseReport) => boolean;

/** Prefers the witness as the proposer, because a proposer's own promise always arrives first. */
function anyProposer(state: SlotState, witness: NodeId | null, fits: Fits, isFresh: boolean): Schedule | null {
  const proposers = state.proposers.map(({ node }) => node);
  for (const node of witness !== null && proposers.includes(witness) ? [witness] : proposers) {
    const schedule = newBallot(state, node, witness, fits, isFresh);
    if (schedule !== null) return schedule;
  }
  return null;
}

/** A new ballot that hears the witness, and otherwise only acceptors that fit. Null if they are no quorum. */
function newBallot(
  state: SlotState,
  proposer: NodeId,
  witness: NodeId | null,
  fits: Fits,
  isFresh: boolean,
): Schedule | null {
  const all = state.acceptors.map(({ node }) => node);
  const fitting = state.acceptors.filter(fits).map(({ node }) => node);
  const own = all.includes(proposer) ? [proposer] : [];
  if (!own.every((node) => fitting.includes(node))) return null;
  const heard = quorumPrefix(state, 1, witness === null ? own : [...own, witness], fitting);
  if (heard === null) return null;
  return (steps) => {
    const ballot = steps.begin(proposer, isFresh);
    steps.prepare(ballot, heard);
    for (const voter of quorumPrefix(state, 2, [], [...heard, ...all]) ?? []) steps.accept(ballot, voter);
  };
}

function argumentOf<State, Message>(
  { acceptors }: SlotState,
  outcomes: readonly PossibleOutcome<State, Message>[],
): string {
  const rest = 'No packet in flight and no ballot in progress leads to anything else.';
  const values = new Set(outcomes.map(({ value }) => value));
  if (values.size !== 1 || outcomes[0]!.free)
    return `A new ballot must propose the highest vote that its phase-1 quorum reports, and every such quorum was considered. ${rest}`;
  const holders = acceptors.filter(({ vote }) => vote !== null && values.has(vote.value ?? '')).map(({ node }) => node);
  const held = `${nodeList(holders.toSorted((a, b) => a - b))} ${holders.length === 1 ? 'holds' : 'hold'} it`;
  if (holders.length === 0)
    return `Every phase-1 quorum reports no vote in this slot but one in a later slot, so a new leader fills the gap with a no-op. ${rest}`;
  return values.has(GAP_FILLER) && acceptors.some(isGap)
    ? `${held}. Every phase-1 quorum reports it as the highest vote, or else a gap, which a new leader fills with a no-op too. ${rest}`
    : `${held}, and it is the highest vote in every phase-1 quorum that a proposer can hear, so every new ballot must propose it. ${rest}`;
}
