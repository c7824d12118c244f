/** What a proposer and a learner report By hand. */
import { ENGINE_STEP_RULES } from '#protocols/kit/engine.ts';
import type { Input, NodeId } from '#protocols/kit/protocol.ts';
import type { StandingReader } from '#protocols/kit/trace.ts';
import { getPaged, pagedEntries } from '#util/paged.ts';
import type { Belief } from '#protocols/kit/mutants/belief.ts';
import { isBallot, type Ballot } from '../../paxos-family/ballot.ts';
import type { PaxosRequest } from './config.ts';
import { proposalAt } from './earlier-ballots.ts';
import type { PaxosMessage } from './messages.ts';
import { RETRY } from './proposer.ts';
import type { ProposalState, PaxosState, AcceptorReport, Tally } from './state.ts';

/** The number of latest instances for which a learner reports what it knows. */
const INSTANCES_REPORTED = 32;

/** A ballot that a proposer still holds. */
export type HeldBallot = {
  readonly instance: number;
  readonly round: number;
  /** `NO_VALUE` until the user names one. */
  readonly wanted: string;
  readonly promises: readonly NodeId[];
  /** The highest vote that the promises report. */
  readonly highest: { readonly ballot: Ballot; readonly value: string } | null;
  /** The votes that were reported By hand. */
  readonly reports: readonly AcceptorReport[];
  /** `null` before the first accept. */
  readonly value: string | null;
};

export type LearnerStanding = { readonly chosen: string | null; readonly tallies: readonly Tally[] };

export const ROUND_ENTRY = 'round';
export const BALLOTS_PATH = 'ballot/';
export const ballotEntry = (instance: number, round: number | ''): string => `${BALLOTS_PATH}${instance}/${round}`;
export const learnerEntry = (instance: number): string => `learner/${instance}`;

/** Most inputs change one instance, and there only the ballot that they name and the current one. */
export function watch(state: PaxosState, input: Input<PaxosMessage, PaxosRequest> | null): StandingReader {
  const { proposer, learner, hand } = state;
  const subject = input && subjectOf(input);
  if (subject === null)
    return () => {
      const tallied = [...pagedEntries(learner.tallies)].map(([instance]) => instance);
      const instances = [...latestInstances(state), ...hand!.touched, ...tallied];
      return entriesOf(state, [...hand!.earlier.values(), ...proposer.proposals.values()], instances);
    };
  const { instance, round } = subject;
  const currentRound = () => proposer.proposals.get(instance)?.ballot.round;
  const before = currentRound();
  // A new highest instance pushes others out of the latest ones.
  const instances = instance > state.highest ? [...latestInstances(state), instance] : [instance];
  return () => {
    const rounds = [...new Set([round, before, currentRound()])].filter((one) => one !== undefined);
    return entriesOf(
      state,
      rounds.flatMap((one) => proposalAt(state, instance, one) ?? []),
      instances,
    );
  };
}

/** Returns `null` if the input can change several instances. Instance 0 stands for none. */
function subjectOf(input: Input<PaxosMessage, PaxosRequest>): { instance: number; round?: number | undefined } | null {
  if (input.type === 'start') return null;
  if (input.type === 'request') return 'instance' in input.request ? input.request : null;
  if (input.type === 'timer' && input.name.startsWith(RETRY))
    return { instance: Number(input.name.slice(RETRY.length)) };
  if (input.type !== 'message') return { instance: 0 };
  const { message } = input;
  if (message.type === 'learned') return message.items.length === 1 ? message.items[0]! : null;
  return { instance: message.instance, round: 'ballot' in message ? message.ballot.round : undefined };
}

function latestInstances({ highest }: PaxosState): number[] {
  const count = Math.min(highest, INSTANCES_REPORTED);
  return Array.from({ length: count }, (_, at) => highest - count + 1 + at);
}

function entriesOf(state: PaxosState, proposals: readonly ProposalState[], instances: readonly number[]) {
  const { engine, proposer, learner, hand, highest } = state;
  const entries: Record<string, HeldBallot | LearnerStanding | number> = {};
  if (proposer.round > 0) entries[ROUND_ENTRY] = proposer.round;
  for (const { instance, ballot, wanted, promises, reportedBallot, reportedValue, reports = [], value } of proposals) {
    entries[ballotEntry(instance, ballot.round)] = {
      instance,
      round: ballot.round,
      wanted,
      promises,
      highest: isBallot(reportedBallot) ? { ballot: reportedBallot, value: reportedValue } : null,
      reports,
      value,
    };
  }
  for (const instance of instances) {
    const chosen = getPaged(learner.chosen, instance)?.value ?? null;
    const tallies = getPaged(learner.tallies, instance) ?? [];
    const isLatest = instance <= highest && instance > highest - INSTANCES_REPORTED;
    const isKept = engine >= ENGINE_STEP_RULES && (tallies.length > 0 || hand!.touched.has(instance));
    if ((isLatest || isKept) && (chosen !== null || tallies.length > 0))
      entries[learnerEntry(instance)] = { chosen, tallies };
  }
  return entries as unknown as ReturnType<StandingReader>;
}

export function beliefs({ acceptor, proposer, learner, hand }: PaxosState): Belief[] {
  const all: Belief[] = [];
  for (const [slot, { promised, acceptedBallot, acceptedValue }] of pagedEntries(acceptor)) {
    if (isBallot(promised)) all.push({ type: 'promise', slot, rank: promised });
    if (isBallot(acceptedBallot)) all.push({ type: 'vote', slot, rank: acceptedBallot, value: acceptedValue });
  }
  if (proposer.round > 0) all.push({ type: 'used', round: proposer.round });
  for (const proposal of [...(hand?.earlier.values() ?? []), ...proposer.proposals.values()]) {
    const { instance: slot, ballot: rank, promises, reportedBallot, reportedValue } = proposal;
    for (const node of promises) all.push({ type: 'promises', rank, node });
    if (isBallot(reportedBallot)) all.push({ type: 'adopted', slot, rank: reportedBallot, value: reportedValue });
  }
  for (const [, tallies] of pagedEntries(learner.tallies))
    for (const { ballot: rank, voters } of tallies) for (const node of voters) all.push({ type: 'votes', rank, node });
  return all;
}
