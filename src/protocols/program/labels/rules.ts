/**
 * The rules that make Paxos safe, stated over the messages sent. Each takes an instance's history before a label, and
 * returns how the label breaks the rule, or `null`.
 */
import { listText } from '#protocols/kit/face/listing.ts';
import { nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import { EMPTY_SORTED, findLastSorted, getSorted, sortedValues, type SortedMap } from '#util/sorted-map.ts';
import { ballotKey, ballotText } from './ballot.ts';
import { quotedValue, voteText, type Label, type LabelAt, type LearnedLabel } from './label.ts';

/** By `ballotKey`. Repetitions are left out. */
export type ByBallot = SortedMap<string, readonly LabelAt[]>;

export interface InstanceHistory {
  readonly promises: ByBallot;
  readonly proposals: ByBallot;
  readonly votes: ByBallot;
  /** Each acceptor's highest promise. */
  readonly promised: { readonly [node: NodeId]: LabelAt };
  /** The first majority of votes for each value, by value. */
  readonly chosen: SortedMap<string, readonly LabelAt[]>;
  readonly learned: LabelAt<LearnedLabel> | null;
  readonly asked: readonly string[];
}

export const NO_HISTORY: InstanceHistory = {
  promises: EMPTY_SORTED,
  proposals: EMPTY_SORTED,
  votes: EMPTY_SORTED,
  promised: {},
  chosen: EMPTY_SORTED,
  learned: null,
  asked: [],
};

export interface BrokenRule {
  readonly text: string;
  readonly evidence: readonly LabelAt<Label>[];
}

/** Number of ballots that a sentence lists. */
const LISTED_MAX = 3;

export function inBallot(labels: ByBallot, ballot: string): readonly LabelAt[] {
  return getSorted(labels, ballotKey(ballot)) ?? [];
}

const nodesOf = (labels: readonly LabelAt[]): NodeId[] => [...new Set(labels.map(({ node }) => node))];

export function namesOf(labels: readonly LabelAt[]): string {
  return listText(
    nodesOf(labels)
      .sort((a, b) => a - b)
      .map(nameOf),
  );
}

export function promiseKept({ promised }: InstanceHistory, { node, label }: LabelAt): BrokenRule | null {
  const promise = promised[node];
  if (promise === undefined || ballotKey(label.ballot) >= ballotKey(promise.label.ballot)) return null;
  const text = `${nameOf(node)} accepted ${voteText(label)}, although it had promised ${ballotText(promise.label)}`;
  return { text, evidence: [promise] };
}

export function promiseTruthful({ votes }: InstanceHistory, { node, label }: LabelAt): BrokenRule | null {
  const { vote } = label;
  const isOwn = (one: LabelAt): boolean => one.node === node;
  const promised = ballotKey(label.ballot);
  const last = findLastSorted(votes, (all, key) => key < promised && all.some(isOwn))?.findLast(isOwn);
  const broken = (why: string): BrokenRule => ({
    text: `${nameOf(node)} promised ${ballotText(label)} and reported ${vote ? voteText(vote) : 'no vote'}, ${why}`,
    evidence: last ? [last] : [],
  });
  if (vote && !inBallot(votes, vote.ballot).some((one) => isOwn(one) && one.label.value === vote.value))
    return broken(`a vote that it never cast${last ? `: it had accepted ${voteText(last.label)}` : ''}`);
  if (last === undefined || (vote && ballotKey(vote.ballot) >= ballotKey(last.label.ballot))) return null;
  return broken(`although it had accepted ${voteText(last.label)}`);
}

export function oneValuePerBallot({ proposals, votes }: InstanceHistory, at: LabelAt): BrokenRule | null {
  const { ballot, value } = at.label;
  const other = [...inBallot(proposals, ballot), ...inBallot(votes, ballot)].find(({ label }) => label.value !== value);
  if (other === undefined) return null;
  const deed = ({ label }: LabelAt) =>
    `${label.is === 'accept' ? 'proposed' : 'accepted'} ${quotedValue(label.value!)}`;
  const who = other.node === at.node ? 'it' : nameOf(other.node);
  const text = `${nameOf(at.node)} ${deed(at)} in ballot ${ballotText(at.label)}, in which ${who} had ${deed(other)}`;
  return { text, evidence: [other] };
}

export function proposalSafe(history: InstanceHistory, { node, label }: LabelAt, quorum: number): BrokenRule | null {
  const promises = inBallot(history.promises, label.ballot);
  const broken = (why: string) => ({
    text: `${nameOf(node)} proposed ${voteText(label)}, but ${why}`,
    evidence: promises,
  });
  if (nodesOf(promises).length < quorum) {
    const who = promises.length === 0 ? 'no acceptor' : `only ${namesOf(promises)}`;
    return broken(`${who} had promised that ballot, and it takes ${quorum}`);
  }
  if (label.register) return null;
  // The value of a higher ballot is safe in all lower ones, and a proposer may have learned it meanwhile.
  const choice = getSorted(history.chosen, label.value!)?.[0];
  if (choice && ballotKey(choice.label.ballot) > ballotKey(label.ballot)) return null;
  // The largest set that allows the value has the highest reported vote for it, and every promise that reports less.
  const keyOf = ({ label: { vote } }: LabelAt): string => (vote ? ballotKey(vote.ballot) : '');
  const isFor = ({ label: { vote } }: LabelAt): boolean => vote === undefined || vote.value === label.value;
  const highest = promises.filter(isFor).map(keyOf).sort().at(-1) ?? '';
  if (nodesOf(promises.filter((one) => isFor(one) || keyOf(one) < highest)).length >= quorum) return null;
  const binding = promises.filter((one) => !isFor(one)).reduce((a, b) => (keyOf(b) > keyOf(a) ? b : a));
  return broken(
    `no majority of promises allows that: ${nameOf(binding.node)} reported ${voteText(binding.label.vote!)}`,
  );
}

export function learnedChosen(
  { chosen, votes }: InstanceHistory,
  { node, label: { value } }: LabelAt<LearnedLabel>,
): BrokenRule | null {
  if (getSorted(chosen, value) !== undefined) return null;
  const tallies = sortedValues(votes)
    .map((all) => all.filter(({ label }) => label.value === value))
    .filter((all) => all.length > 0)
    .slice(-LISTED_MAX);
  const listed = tallies.map((all) => `${namesOf(all)} in ${ballotText(all[0]!.label)}`).join('; ');
  const why = listed === '' ? 'no acceptor had voted for it' : `no ballot has a majority of votes for it: ${listed}`;
  return { text: `${nameOf(node)} learned ${quotedValue(value)}, but ${why}`, evidence: tallies.flat() };
}
