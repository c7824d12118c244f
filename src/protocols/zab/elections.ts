import type { ElectionReader, VoteRefusal } from '../kit/face/election.ts';
import { nameOf } from '../kit/protocol.ts';
import type { Vote, ZabMessage } from './machine/messages.ts';
import type { ZabReplica } from './machine/view.ts';
import { beats, isAhead } from './machine/zxid.ts';

/** @param own the candidate's vote for itself */
function preference({ round, mode, choice }: Vote, own: Vote): 'granted' | VoteRefusal | null {
  const rival = { round, node: choice.leader };
  const isForCandidate = choice.leader === own.choice.leader;
  if (isForCandidate && round === own.round) return 'granted';
  if (mode !== 'looking') return isForCandidate ? null : { rule: 'has leader', rival };
  if (round > own.round) return { rule: 'higher rank', rival: { round, node: 0 } };
  if (round < own.round || !beats(choice, own.choice)) return null;
  return { rule: isAhead(choice, own.choice) ? 'newer log' : 'higher id', rival };
}

export const elections: ElectionReader<ZabMessage> = {
  kinds: ['vote', 'new-epoch', 'follower-info'],
  hasSelfNomination: true,
  request(message, node) {
    if (message.type === 'new-epoch') return { stage: 'vote', rank: { round: message.epoch, node }, slot: 0 };
    if (message.type !== 'vote' || message.mode !== 'looking' || message.choice.leader !== node) return null;
    return { stage: 'nomination', rank: { round: message.round, node }, slot: 0 };
  },
  asking(message, from) {
    if (message.type === 'new-epoch') return `proposes epoch ${message.epoch}`;
    if (message.type !== 'vote' || message.mode !== 'looking') return null;
    const { leader } = message.choice;
    return leader === 0 ? 'asks who leads' : `votes for ${leader === from ? 'itself' : nameOf(leader)}`;
  },
  answer(message, { request }) {
    if (request.type === 'vote') return message.type === 'vote' ? preference(message, request) : null;
    if (message.type === 'ack-epoch') return message.counts ? 'granted' : { rule: 'already voted' };
    // A follower rejects an old epoch by starting a new election.
    return message.type === 'vote' ? { rule: 'higher rank' } : null;
  },
  outcome(message, { stage }) {
    const isLeading = message.type === 'new-epoch' || (message.type === 'vote' && message.mode === 'leading');
    return !isLeading ? 'lost' : stage === 'nomination' ? 'won' : null;
  },
  // A ZAB server that gives up its candidacy always announces that in a message.
  isStillCandidate: ({ replica }) => (replica as ZabReplica).mode !== 'following',
  words: ({ stage, rank }) =>
    stage === 'nomination'
      ? {
          name: `election round ${rank.round}`,
          asked: 'voted for itself and told the others',
          granted: `voted for ${nameOf(rank.node)}`,
          goal: 'Each server votes for the best candidate that it has heard of. A quorum must agree, and then follow it.',
        }
      : {
          name: `the vote on epoch ${rank.round}`,
          asked: `proposed epoch ${rank.round} to its followers`,
          granted: 'accepted the epoch',
          goal: 'An elected server leads once a quorum, itself included, has accepted its epoch and its history.',
        },
  refusal({ rule, rival }, { stage }, isRival) {
    if (stage === 'vote')
      return rule === 'already voted'
        ? 'Only a server’s first acceptance of an epoch counts, and this was not the first.'
        : 'A server that has accepted a later epoch rejects earlier ones.';
    if (rule === 'higher rank') return `Round ${rival!.round} had begun, and votes of earlier rounds do not count.`;
    const other = nameOf(rival!.node);
    if (rule === 'has leader' && isRival) return 'It had already been elected.';
    if (rule === 'has leader') return `A server that has settled on a leader, here ${other}, does not vote again.`;
    const vote = isRival ? 'It voted for itself' : `The vote went to ${other}`;
    return rule === 'newer log'
      ? `${vote}: the more recent history wins, compared by epoch and then by last zxid.`
      : `${vote}: between equally recent histories, the higher server ID wins.`;
  },
};
