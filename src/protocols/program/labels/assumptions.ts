/**
 * What a broken rule has assumed of a program, and how the program can say otherwise. A way to say so is named only if
 * it could account for what happened. Each text is a sentence.
 */
import { nameOf } from '#protocols/kit/protocol.ts';
import { getSorted, sortedValues } from '#util/sorted-map.ts';
import { orderRemark } from './ballot-order.ts';
import { ballotText } from './ballot.ts';
import type { BallotLabel, Label, LabelAt, LabelledVote } from './label.ts';
import { inBallot, type BrokenRule, type InstanceHistory } from './rules.ts';

const WAYS_TO_STATE = {
  majorities:
    'If the program means to wait for fewer than a majority, state that with quorum_sizes (JavaScript: quorumSizes)',
  'phase 1':
    'If no ballot is lower than this one, it needs no phase 1: state it with lowest_ballot (JavaScript: lowestBallot)',
};

/** @param hasStatedQuorums whether the program has stated its quorums */
export function assumptionsOf(
  history: InstanceHistory,
  at: LabelAt<Label>,
  { evidence, assumes, unlabelled, needed, restsOnOrder }: BrokenRule,
  hasStatedQuorums: boolean,
): string[] {
  const involved = [at, ...evidence].filter((one): one is LabelAt => one.label.is !== 'learned');
  const inferred = involved.find(({ label }) => label.inferred && label.is === 'accepted');
  // A node that is told of a decision relies on the count of the sender.
  const on = at.label.is === 'learned' ? at.label.on : undefined;
  const counter = on && on.is === undefined ? { ...at, node: on.from } : at;
  const miscount =
    needed === undefined
      ? null
      : (miscountOf(history, counter, needed) ?? (on && addedReportsOf(history, counter, needed)));
  const ballots = involved.flatMap(({ label }) => [label, label.vote ?? [], label.lowest ?? []].flat());
  // In a wrong order, a promise seems to deny a vote that the node gave itself.
  const order = (restsOnOrder && orderRemark(history, ballots)) || (unlabelled && orderRemark(history, null));
  const mayLack = unlabelled && unlabelled.node !== at.node ? unlabelled : undefined;
  return [
    miscount,
    inferred &&
      at.label.is !== 'learned' &&
      `${nameOf(inferred.node)} sent no message for its vote in ${ballotText(inferred.label)}, but relied on it`,
    order,
    mayLack &&
      `${nameOf(mayLack.node)} sent itself no message: if it voted in ${ballotText(mayLack.label)} and others count that vote, state it with label(…)`,
    assumes === 'majorities' && !hasStatedQuorums && !miscount && !mayLack && WAYS_TO_STATE.majorities,
    assumes === 'phase 1' && WAYS_TO_STATE['phase 1'],
  ].filter((text) => typeof text === 'string');
}

/** Says so if the node has skipped phase 2 after a quorum of promises that report the value from different ballots. */
function addedReportsOf(history: InstanceHistory, { node, label }: LabelAt<Label>, needed: number): string | null {
  const promises = (history.received[node] ?? []).filter((one) => one.label.is === 'promise');
  const own = sortedValues(history.votes)
    .flat()
    .findLast((one) => one.node === node)?.label;
  const isAddedUp = (ballot: string): boolean => {
    if (inBallot(history.proposals, ballot).some((one) => one.node === node)) return false;
    // A node that calls its own acceptor gets no promise from it.
    const reports = new Map<number, BallotLabel | LabelledVote | undefined>([[node, own]]);
    for (const one of promises) if (one.label.ballot === ballot) reports.set(one.node, one.label.vote);
    const ballots = [...reports.values()].flatMap((vote) => (vote && vote.value === label.value ? vote.ballot : []));
    return ballots.length >= needed && new Set(ballots).size > 1;
  };
  if (!promises.some((one) => isAddedUp(one.label.ballot))) return null;
  return `The promises that ${nameOf(node)} had received report votes of different ballots, and those do not add up`;
}

/** Says which answers must not be counted, if the node has a quorum only with them. */
function miscountOf(history: InstanceHistory, { node, label }: LabelAt<Label>, needed: number): string | null {
  const isLearner = label.is === 'learned';
  // A proposer starts a new count with each prepare.
  const since = isLearner ? 0 : (getSorted(history.prepared, label.ballot) ?? 0);
  const answers = (history.received[node] ?? []).filter(
    (one) =>
      one.seq > since &&
      (isLearner ? one.label.is === 'accepted' && one.label.value === label.value : one.label.is === 'promise'),
  );
  const ballots = isLearner ? answers.map((one) => one.label.ballot) : [label.ballot];
  const answersIn = (ballot: string) => answers.filter((one) => one.label.ballot === ballot);
  // A node that calls its own acceptor gets no message from it.
  const isOwn = (ballot: string): boolean =>
    inBallot(history.proposals, ballot).some((one) => one.node === node && one.label.skipsItself) ||
    inBallot(isLearner ? history.votes : history.promises, ballot).some((one) => one.node === node);
  const senders = (some: readonly LabelAt[], ofBallots: readonly string[]): number[] => [
    ...some.map((one) => one.node),
    ...(ofBallots.some(isOwn) && !some.some((one) => one.node === node) ? [node] : []),
  ];
  const noun = isLearner ? 'vote' : 'promise';
  const repeated = ballots
    .map((ballot) => senders(answersIn(ballot), [ballot]))
    .filter((all) => all.length >= needed)
    .flatMap((all) => all.filter((one, i) => all.indexOf(one) < i))
    .at(-1);
  if (repeated)
    return `${nameOf(node)} had received ${nameOf(repeated)}’s ${noun} more than once, and it counts only once`;
  const isQuorum = (all: readonly number[]): boolean => new Set(all).size >= needed;
  const isMixed =
    isQuorum(senders(answers, ballots)) && !ballots.some((one) => isQuorum(senders(answersIn(one), [one])));
  if (!isMixed) return null;
  return `${nameOf(node)} had received ${isLearner ? 'votes of different ballots, and those do not add up' : 'promises of another ballot, and those do not count'}`;
}
