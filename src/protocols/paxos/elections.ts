import type { ElectionReader } from '../kit/face/election.ts';
import { compareBallots, sameBallot } from '../paxos-family/ballot.ts';
import { phaseOneWords, promisedHigher } from '../paxos-family/face/phase-one.ts';
import type { PaxosSlot } from '../paxos-family/view.ts';
import type { PaxosMessage } from './machine/messages.ts';

export const elections: ElectionReader<PaxosMessage> = {
  kinds: ['prepare', 'accept'],
  binding: ['prepare', 'promise'],
  request: (message) =>
    message.type === 'prepare' ? { stage: 'vote', rank: message.ballot, slot: message.instance } : null,
  answer(message) {
    if (message.type === 'promise') return 'granted';
    return message.type === 'nack' ? { rule: 'higher rank', rival: message.promised } : null;
  },
  outcome: (message, { rank, slot }) =>
    message.type === 'accept' && message.instance === slot && sameBallot(message.ballot, rank) ? 'won' : null,
  givesUpAt: (inputs, { rank, slot }) =>
    inputs.find(({ message, learned, isByHand }) => {
      // By hand, a proposer keeps its ballot until it is told otherwise.
      if (isByHand) return false;
      if (message?.type === 'nack')
        return sameBallot(message.ballot, rank) && compareBallots(message.promised, rank) > 0;
      if (message?.type !== 'prepare' && message?.type !== 'accept') return learned === slot;
      return message.instance === slot && compareBallots(message.ballot, rank) > 0;
    }),
  isStillCandidate({ slots }, { rank, slot }) {
    const proposing = (slots.find((one) => one.slot === slot) as PaxosSlot | undefined)?.proposing;
    return proposing != null && proposing.phase !== 'waiting' && sameBallot(proposing.ballot, rank);
  },
  words: ({ rank }) => ({
    ...phaseOneWords(rank),
    silence: 'An acceptor ignores a ballot that it has already promised and, with nacks off, any lower one.',
  }),
  refusal: promisedHigher,
};
