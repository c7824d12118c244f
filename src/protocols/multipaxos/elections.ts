import type { Candidacy, CandidateInput, ElectionReader } from '../kit/face/election.ts';
import { compareBallots, formatBallot, sameBallot } from '../paxos-family/ballot.ts';
import { phaseOneWords, promisedHigher } from '../paxos-family/face/phase-one.ts';
import type { PaxosReplica } from '../paxos-family/view.ts';
import type { MultiPaxosMessage } from './machine/messages.ts';
import { ELECTION } from './machine/timers.ts';

type Input = CandidateInput<MultiPaxosMessage>;

/** A higher ballot ends phase 1. A pre-vote also ends at a lower one, if the server follows or promises it. */
function isPreempted({ message, replies = [] }: Input, { stage, rank }: Candidacy): boolean {
  const replied = (type: string): boolean => replies.some((reply) => reply.type === type);
  switch (message?.type) {
    case 'prepare':
      return replied('promise');
    case 'refuse':
      return stage === 'vote' && sameBallot(message.ballot, rank);
    case 'accept':
    case 'heartbeat':
      return stage === 'vote' ? compareBallots(message.ballot, rank) > 0 : !replied('refuse');
    case 'decide':
      // A decide gets no reply that would show whether the server took its sender for the leader, so compare rounds.
      // A pre-vote asks for the round after the latest that the server knows.
      return stage === 'vote' ? compareBallots(message.ballot, rank) > 0 : message.ballot.round >= rank.round - 1;
    case 'snapshot':
      return stage === 'vote' && compareBallots(message.ballot, rank) > 0;
    case 'learned':
      return stage === 'vote' && message.items.some(({ ballot }) => compareBallots(ballot, rank) > 0);
    default:
      return false;
  }
}

function givesUpAt(inputs: readonly Input[], candidacy: Candidacy): Input | undefined {
  const promises = new Set<string>();
  let atLastTimeout = 0;
  for (const input of inputs) {
    const { from, message, timer } = input;
    if (isPreempted(input, candidacy)) return input;
    if (message?.type === 'promise' && sameBallot(message.ballot, candidacy.rank))
      promises.add(`${from}/${message.from}`);
    if (timer !== ELECTION) continue;
    // A campaign outlasts a timeout only if a new promise has arrived since the last one.
    if (promises.size === atLastTimeout) return input;
    atLastTimeout = promises.size;
  }
  return undefined;
}

export const elections: ElectionReader<MultiPaxosMessage> = {
  kinds: ['prepare', 'prevote'],
  binding: ['prepare', 'promise'],
  request(message) {
    if (message.type !== 'prepare' && message.type !== 'prevote') return null;
    return { stage: message.type === 'prepare' ? 'vote' : 'pre-vote', rank: message.ballot, slot: 0 };
  },
  asking(message) {
    if (message.type === 'prepare')
      return `asks for a promise of ${formatBallot(message.ballot)} from slot ${message.from} on`;
    if (message.type !== 'prevote') return null;
    return `asks who else misses the leader, to campaign with ${formatBallot(message.ballot)}`;
  },
  answer(message) {
    if (message.type === 'promise') return 'granted';
    if (message.type === 'prevoted') return message.granted ? 'granted' : { rule: 'has leader' };
    return message.type === 'refuse' ? { rule: 'higher rank', rival: message.promised } : null;
  },
  givesUpAt,
  isStillCandidate({ replica }, { stage, rank }) {
    const { candidacy, leader, promised } = replica as PaxosReplica;
    if (candidacy !== undefined || leader === rank.node) return true;
    return stage === 'pre-vote' && leader === null && (promised?.round ?? 0) < rank.round;
  },
  words: ({ stage, rank }) =>
    stage === 'pre-vote'
      ? {
          name: `the pre-vote for ballot ${formatBallot(rank)}`,
          asked: 'asked whether the others would support it',
          granted: 'said yes',
          goal: 'A server starts phase 1 only if a quorum, itself included, has no leader.',
          silence: 'A server answers only if it and the candidate are both members.',
        }
      : {
          ...phaseOneWords(rank),
          asked: 'promised its own ballot and asked for promises',
          goal: 'A candidate leads once a quorum, itself included, has promised its ballot.',
          silence:
            'A server promises nothing while another holds its lease, or if it or the candidate is not a member.',
        },
  refusal: (refusal) =>
    refusal.rule === 'higher rank'
      ? promisedHigher(refusal)
      : 'A server says no until it has given up on the last leader or candidate, which may be itself.',
};
