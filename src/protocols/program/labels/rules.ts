/**
 * The rules that make Paxos safe, stated over the messages sent. Each takes an instance's history before a label, and
 * returns how the label breaks the rule, or `null`.
 */
import { ENGINE_SAFE_DEPARTURES } from '#protocols/kit/engine.ts';
import { listText } from '#protocols/kit/face/listing.ts';
import { nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import { EMPTY_SORTED, findLastSorted, getSorted, sortedValues, type SortedMap } from '#util/sorted-map.ts';
import { ballotKey, ballotText } from './ballot.ts';
import { quorumNoun } from './quorums.ts';
import { quotedValue, skipsPhaseOne, voteText, type Label, type LabelAt, type LearnedLabel } from './label.ts';

/** By `ballotKey`. Repetitions are left out. */
export type ByBallot = SortedMap<string, readonly LabelAt[]>;

export interface InstanceHistory {
  /** By ballot: the event of its first prepare. */
  readonly prepared: SortedMap<string, number>;
  readonly promises: ByBallot;
  readonly proposals: ByBallot;
  readonly votes: ByBallot;
  /** Each acceptor's highest promise. */
  readonly promised: { readonly [node: NodeId]: LabelAt };
  /** The latest promises and votes that have reached each node, with their senders. */
  readonly received: { readonly [node: NodeId]: readonly LabelAt[] };
  /** The first quorum of votes for each value, by value. */
  readonly chosen: SortedMap<string, readonly LabelAt[]>;
  /** The first proposal whose ballot is stated to be the lowest. */
  readonly lowest: LabelAt | null;
  readonly learned: LabelAt<LearnedLabel> | null;
  /** The nodes that have learned a value. */
  readonly learners: readonly NodeId[];
  readonly asked: readonly string[];
}

export const NO_HISTORY: InstanceHistory = {
  prepared: EMPTY_SORTED,
  promises: EMPTY_SORTED,
  proposals: EMPTY_SORTED,
  votes: EMPTY_SORTED,
  promised: {},
  received: {},
  chosen: EMPTY_SORTED,
  lowest: null,
  learned: null,
  learners: [],
  asked: [],
};

export interface BrokenRule {
  readonly text: string;
  readonly evidence: readonly LabelAt<Label>[];
  /** What a correct program may do otherwise. */
  readonly assumes?: 'majorities' | 'phase 1';
  /** The quorum that the node's answers fall short of. */
  readonly needed?: number;
  /** A proposal whose sender's own vote, cast without a message, would mend the rule. */
  readonly unlabelled?: LabelAt | undefined;
  readonly restsOnOrder?: true;
  /** Set if the rule is broken whatever the program leaves unlabelled. */
  readonly isCertain?: true;
}

/** A phase's quorum. */
export interface Quorum {
  readonly size: number;
  readonly servers: number;
}

/** Number of ballots that a sentence lists. */
const LISTED_MAX = 3;

export function inBallot(labels: ByBallot, ballot: string): readonly LabelAt[] {
  return getSorted(labels, ballotKey(ballot)) ?? [];
}

type Said = Omit<LabelAt, 'seq'>;

const nodesOf = (labels: readonly Said[]): NodeId[] => [...new Set(labels.map(({ node }) => node))];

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
  return { text, evidence: [promise], restsOnOrder: true };
}

/** Returns the acceptor's highest vote below the ballot of its promise. */
export function lastVoteBelow({ votes }: InstanceHistory, { node, label }: LabelAt): LabelAt | undefined {
  const isOwn = (one: LabelAt): boolean => one.node === node;
  const promised = ballotKey(label.ballot);
  return findLastSorted(votes, (all, key) => key < promised && all.some(isOwn))?.findLast(isOwn);
}

export function promiseTruthful(history: InstanceHistory, at: LabelAt): BrokenRule | null {
  const [{ votes, proposals }, { node, label }] = [history, at];
  const { vote } = label;
  const isOwn = (one: LabelAt): boolean => one.node === node;
  const last = lastVoteBelow(history, at);
  const broken = (why: string): BrokenRule => ({
    text: `${nameOf(node)} promised ${ballotText(label)} and reported ${vote ? voteText(vote) : 'no vote'}, ${why}`,
    evidence: last ? [last] : [],
  });
  if (vote && !inBallot(votes, vote.ballot).some((one) => isOwn(one) && one.label.value === vote.value))
    return {
      ...broken(`a vote that it never cast${last ? `: it had accepted ${voteText(last.label)}` : ''}`),
      unlabelled: inBallot(proposals, vote.ballot).find((one) => isOwn(one) && one.label.skipsItself),
    };
  if (last === undefined || (vote && ballotKey(vote.ballot) >= ballotKey(last.label.ballot))) return null;
  return { ...broken(`although it had accepted ${voteText(last.label)}`), restsOnOrder: true };
}

export function oneValuePerBallot({ proposals, votes }: InstanceHistory, at: LabelAt): BrokenRule | null {
  const { ballot, value } = at.label;
  const other = [...inBallot(proposals, ballot), ...inBallot(votes, ballot)].find(({ label }) => label.value !== value);
  if (other === undefined) return null;
  const action = ({ label }: LabelAt) =>
    `${label.is === 'accept' ? 'proposed' : 'accepted'} ${quotedValue(label.value!)}`;
  const who = other.node === at.node ? 'it' : nameOf(other.node);
  const text = `${nameOf(at.node)} ${action(at)} in ballot ${ballotText(at.label)}, in which ${who} had ${action(other)}`;
  return { text, evidence: [other] };
}

export const reportOf = ({ label: { vote } }: Said): string => (vote ? ballotKey(vote.ballot) : '');
const reportsNoOther = ({ label: { vote } }: Said, value: string): boolean =>
  vote === undefined || vote.value === value;

/** Returns the size of the largest set of these promises that allows a value. */
export function allowing(promises: readonly Said[], value: string): number {
  // That set has the highest reported vote for the value, and every promise that reports less.
  const highest =
    promises
      .filter((one) => reportsNoOther(one, value))
      .map(reportOf)
      .sort()
      .at(-1) ?? '';
  return nodesOf(promises.filter((one) => reportsNoOther(one, value) || reportOf(one) < highest)).length;
}

/** The lowest ballot needs no promises, because no vote can be below it. That holds only if one proposer has it. */
function lowestTruthful({ proposals, lowest }: InstanceHistory, at: LabelAt): BrokenRule | null {
  const { node: proposer, label: own } = at;
  if (own.lowest && ballotKey(own.ballot) < ballotKey(own.lowest.ballot)) {
    const text = `${nameOf(proposer)} proposed ${voteText(own)}, although the program states that no ballot is below ${ballotText(own.lowest)}`;
    return { text, evidence: [], isCertain: true, restsOnOrder: true };
  }
  const stated = skipsPhaseOne(own) ? at : lowest;
  if (stated === null) return null;
  const key = ballotKey(stated.label.ballot);
  // Two values in the ballot break another rule.
  const isRival = ({ node, label }: LabelAt): boolean =>
    ballotKey(label.ballot) < key ||
    (ballotKey(label.ballot) === key && node !== stated.node && label.value === stated.label.value);
  const rival = (stated === at ? sortedValues(proposals).flat() : [at]).find(isRival);
  if (rival === undefined) return null;
  const which = ballotKey(rival.label.ballot) < key ? `the lower ballot ${ballotText(rival.label)}` : 'that ballot too';
  const text = `${nameOf(stated.node)} proposed ${voteText(stated.label)} without phase 1, as the owner of the lowest ballot, but ${nameOf(rival.node)} proposed in ${which}`;
  return { text, evidence: [stated === at ? rival : stated], isCertain: true, restsOnOrder: true };
}

export function proposalSafe(history: InstanceHistory, at: LabelAt, { size, servers }: Quorum): BrokenRule | null {
  const { node, label } = at;
  const untrue = lowestTruthful(history, at);
  if (untrue !== null || skipsPhaseOne(label)) return untrue;
  const promises = inBallot(history.promises, label.ballot);
  const broken = (why: string) => ({
    text: `${nameOf(node)} proposed ${voteText(label)}, but ${why}`,
    evidence: promises,
  });
  if (nodesOf(promises).length < size) {
    const who = promises.length === 0 ? 'no acceptor' : `only ${namesOf(promises)}`;
    const short = broken(`${who} had promised that ballot, and it takes ${size}`);
    if (label.refuser !== undefined)
      return {
        ...short,
        text: `${short.text}. It acted on a refusal from ${nameOf(label.refuser)}, which is no promise`,
      };
    if (promises.length > 0 || getSorted(history.prepared, label.ballot) !== undefined)
      return { ...short, assumes: 'majorities', needed: size };
    const isLowest = !findLastSorted(history.proposals, (_, key) => key < ballotKey(label.ballot));
    return isLowest ? { ...short, assumes: 'phase 1' } : short;
  }
  if (label.register) return null;
  // The value of a higher ballot is safe in all lower ones, and a proposer may have learned it meanwhile.
  const choice = getSorted(history.chosen, label.value!)?.[0];
  if (choice && ballotKey(choice.label.ballot) > ballotKey(label.ballot)) return null;
  if (allowing(promises, label.value!) >= size) return null;
  const binding = promises
    .filter((one) => !reportsNoOther(one, label.value!))
    .reduce((a, b) => (reportOf(b) > reportOf(a) ? b : a));
  const why = `no ${quorumNoun(size, servers)} of promises allows that: ${nameOf(binding.node)} reported ${voteText(binding.label.vote!)}`;
  return { ...broken(why), restsOnOrder: true, ...(label.isEarly && { assumes: 'majorities', needed: size }) };
}

export function learnedChosen(
  { chosen, votes, proposals, received }: InstanceHistory,
  { node, label: { value, on } }: LabelAt<LearnedLabel>,
  { size, servers }: Quorum,
  engine: number,
): BrokenRule | null {
  if (getSorted(chosen, value) !== undefined) return null;
  const tallies = sortedValues(votes)
    .map((all) => all.filter(({ label }) => label.value === value))
    .filter((all) => all.length > 0)
    .slice(-LISTED_MAX);
  // A proposer that sends itself no message may have voted too.
  const silent = sortedValues(proposals)
    .flat()
    .filter(({ label }) => label.skipsItself && label.value === value)
    .filter((one) => !nodesOf(inBallot(votes, one.label.ballot)).includes(one.node));
  const unlabelled = silent.findLast(({ label }) => nodesOf(inBallot(votes, label.ballot)).length + 1 >= size);
  const tallyText = (all: readonly LabelAt[]): string => {
    const own = silent.filter(({ label }) => label.ballot === all[0]!.label.ballot);
    return `${namesOf(all)} in ${ballotText(all[0]!.label)}${own.length > 0 ? ` (and perhaps ${namesOf(own)})` : ''}`;
  };
  const quorum = quorumNoun(size, servers);
  const lack = unlabelled ? `no ballot is known to have a ${quorum}` : `no ballot has a ${quorum}`;
  const none = silent.length > 0 ? 'no acceptor had sent a vote for it' : 'no acceptor had voted for it';
  const why = tallies.length === 0 ? none : `${lack} of votes for it: ${tallies.map(tallyText).join('; ')}`;
  const learned = `${nameOf(node)} learned ${quotedValue(value)}${on ? ` on ${on.type} from ${nameOf(on.from)}` : ''}`;
  const choice = engine >= ENGINE_SAFE_DEPARTURES ? findLastSorted(chosen) : undefined;
  const instead =
    choice &&
    `${quotedValue(choice[0]!.label.value!)} is chosen: ${namesOf(choice)} accepted it in ${ballotText(choice[0]!.label)}`;
  // A node that is told of a decision has counted no votes.
  if (choice && on && on.is === undefined)
    return { text: `${learned}, but ${instead}`, evidence: choice, isCertain: true };
  // Smaller quorums explain nothing if the node was refused, or was told by one that had no vote for the value.
  const isTold = on !== undefined && on.is === undefined;
  const isCounted = isTold
    ? silent.some((one) => one.node === on.from) ||
      (received[on.from] ?? []).some(({ label }) => label.is === 'accepted' && label.value === value)
    : on?.is !== 'nack' && on?.is !== 'prepare';
  return {
    text: `${learned}, but ${why}${instead ? `. ${instead}` : ''}`,
    evidence: tallies.flat(),
    unlabelled,
    ...(isTold && { needed: size }),
    // With a quorum of one, a proposer learns from its own vote alone.
    ...(isCounted && tallies.length + silent.length > 0 && { assumes: 'majorities', needed: size }),
  };
}
