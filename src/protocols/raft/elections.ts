import type { VoteContext, ElectionReader, RefusalRule } from '../kit/face/election.ts';
import { nameOf } from '../kit/protocol.ts';
import type { PreVote, RaftMessage } from './machine/messages.ts';
import type { RaftReplica } from './machine/view.ts';

const FROM_LEADER = ['append-entries', 'heartbeat', 'install-snapshot'];
const rules = { voted: 'already voted', log: 'newer log', leader: 'has leader' } as const;
const laterTerm = (round: number) => ({ rule: 'higher rank', rival: { round, node: 0 } }) as const;

/** A refused pre-vote gives no reason, so the reason is inferred from the voter's term and log. */
function preVoteRule(voterTerm: number, { request, lastEntry }: VoteContext<RaftMessage>): RefusalRule {
  const { term, lastTerm, lastIndex } = request as PreVote;
  const last = lastEntry();
  if (last === null) return 'unstated';
  if ((last.rank.round - lastTerm || last.slot - lastIndex) > 0) return 'newer log';
  return voterTerm < term ? 'has leader' : 'unstated';
}

export const elections: ElectionReader<RaftMessage> = {
  kinds: ['request-vote', 'pre-vote'],
  binding: ['request-vote', 'vote'],
  request(message, node) {
    if (message.type !== 'request-vote' && message.type !== 'pre-vote') return null;
    return { stage: message.type === 'pre-vote' ? 'pre-vote' : 'vote', rank: { round: message.term, node }, slot: 0 };
  },
  asking(message) {
    if (message.type === 'pre-vote') return `asks who would vote for it in term ${message.term}`;
    if (message.type !== 'request-vote') return null;
    return `asks for a vote in term ${message.term}${message.transfer ? ', for the leader hands over' : ''}`;
  },
  answer(message, canvass) {
    if (message.type === 'vote') return 'granted';
    if (message.type === 'refuse')
      return message.why === 'term' ? laterTerm(message.term) : { rule: rules[message.why] };
    if (message.type !== 'pre-voted') return null;
    if (message.granted) return 'granted';
    return message.own > message.term ? laterTerm(message.own) : { rule: preVoteRule(message.own, canvass) };
  },
  givesUpAt(inputs, { stage, rank }) {
    const ownTerm = stage === 'pre-vote' ? rank.round - 1 : rank.round;
    return inputs.find(({ message, replies }) => {
      if (message === undefined || !('term' in message) || message.type === 'pre-vote') return false;
      if (replies?.some((reply) => reply.type === 'refuse' && reply.why === 'leader')) return false;
      const term = message.type === 'pre-voted' ? message.own : message.term;
      return FROM_LEADER.includes(message.type) ? term >= ownTerm : term > ownTerm;
    });
  },
  isStillCandidate({ replica }, { stage, rank }) {
    const { term, mode, preVotes } = replica as RaftReplica;
    return (stage === 'pre-vote' && preVotes) || (term === rank.round && mode !== 'follower');
  },
  words: ({ stage, rank }) =>
    stage === 'pre-vote'
      ? {
          name: `the pre-vote for term ${rank.round}`,
          asked: 'asked whether the others would vote for it',
          granted: 'said yes',
          goal: 'A server starts an election only if a majority, itself included, would vote for it.',
        }
      : {
          name: `the election for term ${rank.round}`,
          asked: 'voted for itself and asked for votes',
          granted: `voted for ${nameOf(rank.node)}`,
          goal: 'A candidate needs the votes of a majority, including its own.',
        },
  refusal({ rule, rival }, _, isRival) {
    switch (rule) {
      case 'higher rank':
        return `Term ${rival!.round} had already begun, and a server rejects requests from earlier terms.`;
      case 'already voted':
        if (isRival) return 'It had voted for itself, and a server has one vote per term.';
        return `A server has one vote per term, and that vote had gone to ${rival ? nameOf(rival.node) : 'another candidate'}.`;
      case 'newer log':
        return 'The candidate’s log was behind. A server votes only for a log at least as up to date as its own: the last term counts first, then the length.';
      case 'has leader':
        return 'A server supports no candidate while it believes that a leader is alive.';
      default:
        return 'The reply gives no reason: a server says no if it has a leader, has already voted, or has a newer log.';
    }
  },
};
