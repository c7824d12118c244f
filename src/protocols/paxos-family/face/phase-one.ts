import type { ElectionWords, VoteRefusal } from '#protocols/kit/face/election.ts';
import { formatBallot, type Ballot } from '../ballot.ts';

export function phaseOneWords(ballot: Ballot): ElectionWords {
  return {
    name: `phase 1 of ballot ${formatBallot(ballot)}`,
    asked: 'asked for promises',
    granted: 'promised',
    goal: 'A proposer needs the promises of a quorum before it may propose.',
  };
}

export function promisedHigher({ rival }: VoteRefusal): string {
  return `An acceptor that has promised ballot ${formatBallot(rival!)} rejects every lower one.`;
}
