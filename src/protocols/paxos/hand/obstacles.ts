/** Words why a step of Paxos is impossible. Runs of engine 8 store these sentences; test/released pins the ones it had. */
import { listText } from '#protocols/kit/face/listing.ts';
import { obstaclesOf, type ObstacleWords } from '#protocols/kit/obstacle.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { stepValueText, type VoterAnswer, type RepliedStep } from '#protocols/kit/trace.ts';
import { formatBallot, type Ballot } from '../../paxos-family/ballot.ts';
import type { PaxosRole } from '../../paxos-family/view.ts';
import { countWithNoun, neededText, shareText, voteText, type PhaseQuorums } from './ballots.ts';

type At = { readonly node: NodeId };
type Valued = { readonly value: string };

/** Says what an acceptor did, in the past tense. */
export function answerText({ rank, value, isGranted, reports, promised }: VoterAnswer): string {
  const ballot = formatBallot(rank);
  if (!isGranted) {
    const why = promised === undefined ? '' : `, having promised ${formatBallot(promised)}`;
    return `refused ${value === null ? 'prepare' : 'accept'} ${ballot}${why}`;
  }
  if (value !== null) return `accepted ${voteText(value, rank)}`;
  if (reports === undefined) return `promised ${ballot}`;
  return `promised ${ballot}, reporting ${reports === null ? 'no vote' : voteText(reports.value, reports.rank)}`;
}

export const obstacles = {
  'lacks-role': ({ node, role, able }: At & { role: PaxosRole; able: readonly NodeId[] }, name) =>
    `${name(node)} is not ${role === 'acceptor' ? 'an' : 'a'} ${role}; ${listText(able.map(name))} ${able.length === 1 ? 'is' : 'are'}`,
  'down-no-prepare': ({ node, round }: Ballot, name) => `${name(node)} is down, so it cannot prepare round ${round}`,
  'round-used': ({ node, round }: Ballot, name) =>
    `${name(node)} has used round ${round}, and a new ballot must be higher than any that its proposer has used`,
  'one-value': (sent: Ballot & Valued, name) =>
    `${name(sent.node)} has sent ${stepValueText(sent.value)} in ballot ${formatBallot(sent)}, and a ballot has only one value`,
  'no-ballot': ({ node }: At, name) => `${name(node)} has prepared no ballot, and an accept needs promises`,
  'down-no-accept': (ballot: Ballot, name) =>
    `${name(ballot.node)} is down, and no such accept of ballot ${formatBallot(ballot)} is on its way`,
  'value-as-round': ({ node, round }: Ballot, name) =>
    `${name(node)} has not prepared round ${round}. A lone number is a round; for the value, write "${round}" in quotes`,
  unprepared: (ballot: Ballot, name) =>
    `${name(ballot.node)} has no promises for ballot ${formatBallot(ballot)}: it must prepare that ballot first`,
  forgotten: (ballot: Ballot, name) =>
    `${name(ballot.node)} forgot ballot ${formatBallot(ballot)} and its promises when it crashed, so it must prepare a higher one`,
  'few-promises': ({ node, count, quorums }: At & { count: number; quorums: PhaseQuorums }, name) =>
    `${name(node)} has ${shareText(count, quorums, 1)}`,
  'must-send': ({ node, value, ballot, by }: At & Valued & { ballot: Ballot; by: NodeId | null }, name) =>
    `${name(node)} must send ${stepValueText(value)}, which ${by === null ? 'a promise' : name(by)} reported from ballot ${formatBallot(ballot)}`,
  'down-no-learning': ({ node }: At, name) => `${name(node)} is down, so it cannot learn`,
  'no-vote': ({ node }: At, name) => `no vote is on its way to ${name(node)}`,
  'few-votes': ({ node, value, count, quorums }: At & Valued & { count: number; quorums: PhaseQuorums }, name) =>
    `${name(node)} cannot learn ${stepValueText(value)}: it hears ${shareText(count, quorums, 2)} in one ballot`,
  'learns-other': ({ node, value, learned }: At & Valued & { learned: string }, name) =>
    `${name(node)} learns ${stepValueText(learned)}, not ${stepValueText(value)}`,

  'answered-otherwise': ({ node, answer }: At & { answer: VoterAnswer }, name) =>
    `that is not what happened: ${name(node)} ${answerText(answer)}`,
  'not-asked'({ node, reply, latest }: At & { reply: RepliedStep['reply']; latest: VoterAnswer | null }, name) {
    const request = { promise: 'prepare', vote: 'accept', refusal: 'prepare or accept' }[reply];
    const instead = latest === null ? 'An earlier step must deliver it' : `It last ${answerText(latest)}`;
    return `no such ${request} has reached ${name(node)}. ${instead}`;
  },
  'given-reply': ({ node, answer }: At & { answer: VoterAnswer }, name) =>
    `this cannot be checked: "given" says that ${name(node)} ${answerText(answer)}, but nothing about its reply`,
  'silent-refusal': ({ node }: At, name) => `${name(node)} refused without a reply, because "nacks" is off`,
  'reply-lost': ({ node, to }: At & { to: NodeId }, name) =>
    `that reply of ${name(node)} has not reached ${name(to)}, and cannot reach it now`,
  'chosen-otherwise': ({ value, ballot, voters }: Valued & { ballot: Ballot; voters: readonly NodeId[] }, name) =>
    `that is not what happened: ${listText(voters.map(name))} accepted ${voteText(value, ballot)}, so that is chosen`,
  'not-chosen': ({ value, count, quorums }: Valued & { count: number; quorums: PhaseQuorums }) =>
    `${stepValueText(value)} is not chosen: it has ${shareText(count, quorums, 2)} in one ballot`,
  'not-chosen-there': ({ value, count, quorums }: Valued & { count: number; quorums: PhaseQuorums }) =>
    `${stepValueText(value)} has ${shareText(count, quorums, 2)} in that ballot`,
  'stated-value-as-round': ({ node, round }: Ballot, name) =>
    `no such accept has reached ${name(node)}. A lone number is a round; for the value, write "${round}" in quotes`,
  unseen: (_: object) =>
    'this cannot be checked: the steps do not show it, and the cluster ran by itself before them. State it under "expect"',
} satisfies ObstacleWords;

export const storedObstacles = {
  'few-promises': ({ node, count, quorums }: At & { count: number; quorums: PhaseQuorums }, name) =>
    `${name(node)} has ${countWithNoun(count, 'promise')}, and needs ${neededText(quorums, 1)}`,
  'few-votes': ({ node, value, count, quorums }: At & Valued & { count: number; quorums: PhaseQuorums }, name) =>
    `${name(node)} cannot learn ${stepValueText(value)}: it hears ${countWithNoun(count, 'vote')} in one ballot, and needs ${neededText(quorums, 2)}`,
} satisfies ObstacleWords<void>;

export const impossible = obstaclesOf<typeof obstacles>();
