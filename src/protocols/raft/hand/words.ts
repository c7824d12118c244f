/** Says what Raft's messages carry, and by which rule a server refuses one. */
import { refusing, type VoteCast } from '#protocols/kit/log-steps.ts';
import type { Reaction, StepRecord } from '#protocols/kit/trace.ts';
import { serverIn } from '#protocols/log-service/hand/standing.ts';
import { clientGist, slotsText } from '#protocols/log-service/hand/words.ts';
import type { RaftStanding } from '../machine/by-hand.ts';
import { reasons } from '../machine/describe.ts';
import type { PreVote, RaftMessage, Refuse, RequestVote } from '../machine/messages.ts';
import { CONTACT } from '../machine/timers.ts';
import { isEligible } from './plan.ts';

export function gistOf(message: RaftMessage): string | undefined {
  if (!('term' in message)) return clientGist(message);
  const content = contentOf(message);
  return content === null
    ? `term ${message.term}`
    : `${content}, ${message.type === 'append-entries' ? 'sent in ' : ''}term ${message.term}`;
}

function contentOf(message: RaftMessage): string | null {
  switch (message.type) {
    case 'pre-voted':
      return message.granted ? 'yes' : 'no';
    case 'refuse':
      return reasons[message.why];
    case 'append-entries': {
      const slots = message.entries.map((_, at) => message.prevIndex + 1 + at);
      return slots.length === 0 ? 'no entry' : slotsText(['entry', 'entries'], slots);
    }
    case 'appended':
      return `up to ${message.upTo}`;
    case 'mismatch':
      return `at ${message.prevIndex}`;
    case 'install-snapshot':
      return `up to ${message.index}`;
    default:
      return null;
  }
}

function exchangeIn({ input, sent }: Reaction) {
  const replies = sent.flatMap(({ to, message }) =>
    to === input?.from ? ((message as RaftMessage | null) ?? []) : [],
  );
  return { request: input?.message as RaftMessage | null | undefined, reply: replies[0] };
}

export function votesCast(record: StepRecord): VoteCast[] {
  return record.reactions.flatMap((reaction) => {
    const { request, reply } = exchangeIn(reaction);
    if ((request?.type !== 'pre-vote' && request?.type !== 'request-vote') || reply === undefined) return [];
    const isGranted = reply.type === 'vote' || (reply.type === 'pre-voted' && reply.granted);
    return {
      candidate: reaction.input!.from,
      voter: reaction.node,
      rank: { round: request.term, node: 0 },
      isPreVote: request.type === 'pre-vote',
      ...(isGranted ? { refusal: null } : refusalOf(record, reaction, request, reply)),
    };
  });
}

const endText = (index: number, term: number): string =>
  index === 0 ? 'is empty' : `ends with entry ${index} of term ${term}`;

function refusalOf({ view }: StepRecord, reaction: Reaction, request: PreVote | RequestVote, reply: RaftMessage) {
  const voter = serverIn<RaftStanding>({ standing: () => reaction.standing }, reaction.node);
  if (voter === undefined) return { refusal: reply.type === 'refuse' ? reasons[reply.why] : '' };
  const { term, lastIndex, lastTerm } = request;
  const candidate = reaction.input!.from;
  const own = voter.rank.round;
  const hasGrown = serverIn(view, candidate)?.last !== lastIndex;
  let why: Refuse['why'] = 'leader';
  if (reply.type === 'refuse') why = reply.why;
  else if (!isEligible({ last: lastIndex, lastTerm }, voter)) why = 'log';
  else if (own > term) why = 'term';
  else if (own === term && (voter.vote ?? candidate) !== candidate) why = 'voted';
  switch (why) {
    case 'term':
      return refusing('it is', `in term ${own} already`);
    case 'voted':
      return refusing(
        'it has',
        `voted for ${voter.vote === reaction.node ? 'itself' : voter.vote ? view.name(voter.vote) : 'another'} in term ${term}`,
      );
    case 'log':
      return refusing(
        'its',
        'log is more up to date',
        `: it ${endText(voter.last, voter.lastTerm)}, and that of ${view.name(candidate)} ${endText(lastIndex, lastTerm)}${hasGrown ? ' in this request' : ''}`,
      );
    case 'leader':
      if (voter.isLeased) return refusing('it has', 'granted a lease', `, which runs until it fires ${CONTACT}`);
      return refusing('it', voter.role === 'leader' ? 'leads' : 'still trusts its leader');
  }
}

export function rejection(reaction: Reaction): string | null {
  const { request, reply } = exchangeIn(reaction);
  if (request?.type === 'append-entries' && reply?.type === 'mismatch')
    return `it has no entry ${request.prevIndex} of term ${request.prevTerm}, so the leader must go back`;
  if (reply?.type !== 'refuse' || request?.type === 'request-vote') return null;
  return `it is in term ${reply.term} already`;
}
