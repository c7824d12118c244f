/**
 * Departures from the textbook's rules that cannot lead to a second value. Each function takes an instance's history
 * before a label that breaks a rule of rules.ts. Every earlier proposal has passed these checks, so no other value than
 * its own can be chosen in a lower ballot.
 */
import { findLastSorted, getSorted } from '#util/sorted-map.ts';
import { ballotKey } from './ballot.ts';
import type { LabelAt } from './label.ts';
import { inBallot, lastVoteBelow, reportOf, type ByBallot, type InstanceHistory } from './rules.ts';

/** The arguments rest on labelled proposals, and do not hold for a register, whose value changes. */
export function decidesOnce({ proposals }: InstanceHistory): boolean {
  return findLastSorted(proposals)?.every(({ label }) => !label.register) ?? false;
}

/** The chosen value is harmless in any ballot. A node that has not learned it could only be right by luck. */
export function repeatsDecision({ chosen, learners }: InstanceHistory, { node, label }: LabelAt): boolean {
  return learners.includes(node) && getSorted(chosen, label.value!) !== undefined;
}

/** A promise may report more than the acceptor's own vote, as when it stores a decision or a vote that it has heard of. */
export function isSafeReport(history: InstanceHistory, at: LabelAt): boolean {
  const { vote } = at.label;
  if (vote === undefined) return false;
  const [reported, last] = [ballotKey(vote.ballot), lastVoteBelow(history, at)];
  const hidesNothing = last === undefined || reported >= ballotKey(last.label.ballot);
  const choice = getSorted(history.chosen, vote.value)?.[0];
  // Only votes for the chosen value can outrank a report from the ballot of the choice on.
  if (choice !== undefined) return hidesNothing || reported >= ballotKey(choice.label.ballot);
  return hidesNothing && inBallot(history.proposals, vote.ballot).some(({ label }) => label.value === vote.value);
}

/**
 * A proposer may know more than one quorum of promises tells it: the decision, or a vote from an earlier attempt.
 * @param size the quorum of phase 1
 */
export function isSafeProposal(history: InstanceHistory, at: LabelAt, size: number): boolean {
  if (repeatsDecision(history, at)) return true;
  const { value, ballot } = at.label;
  const promises = inBallot(history.promises, ballot);
  const highestFor = (labels: ByBallot): string => {
    const found = findLastSorted(
      labels,
      (all, key) => key !== ballotKey(ballot) && all.some((one) => one.label.value === value),
    );
    return found ? ballotKey(found[0]!.label.ballot) : '';
  };
  const reports = promises.toSorted((a, b) => (reportOf(a) < reportOf(b) ? 1 : -1));
  const binding = reports[0]?.label.vote?.value;
  const rival = reports.find((one) => one.label.vote?.value !== binding);
  // Only the value of the highest report can be chosen, and not up to a ballot that has proposed another.
  const floor = [highestFor(history.proposals), highestFor(history.votes), rival ? reportOf(rival) : ''].sort().at(-1)!;
  return new Set(promises.flatMap((one) => (reportOf(one) <= floor ? one.node : []))).size >= size;
}
