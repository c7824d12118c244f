/** Says what the messages of Multi-Paxos carry, and by which rule a server refuses one. */
import { refusing, type VoteCast } from '#protocols/kit/log-steps.ts';
import type { Reaction, StepRecord } from '#protocols/kit/trace.ts';
import { serverIn } from '#protocols/log-service/hand/standing.ts';
import { clientGist, logCommandText, slotsText } from '#protocols/log-service/hand/words.ts';
import { formatBallot } from '../../paxos-family/ballot.ts';
import type { MultiPaxosMessage, SlotItem } from '../machine/messages.ts';
import { GRANT } from '../machine/timers.ts';

const itemsText = (items: readonly SlotItem[]): string =>
  slotsText(
    ['slot', 'slots'],
    items.map(({ slot }) => slot),
  );

export function gistOf(message: MultiPaxosMessage): string | undefined {
  switch (message.type) {
    case 'prevoted':
      return message.granted ? 'yes' : 'no';
    case 'promise':
      return message.items.length === 0 ? undefined : `votes in ${itemsText(message.items)}`;
    case 'accept':
      return `slot ${message.slot}, ${logCommandText(message.command)}`;
    case 'accepted':
      return `slot ${message.slot}`;
    case 'refuse':
      return `promised ${formatBallot(message.promised)}`;
    case 'learned':
      return itemsText(message.items);
    case 'decide':
    case 'snapshot':
      return `up to slot ${message.upTo}`;
    default:
      return clientGist(message);
  }
}

const bodiesOf = ({ sent }: Reaction) => sent.flatMap(({ message }) => (message as MultiPaxosMessage | null) ?? []);

export function votesCast({ reactions }: StepRecord): VoteCast[] {
  return reactions.flatMap((reaction) => {
    const request = reaction.input?.message as MultiPaxosMessage | null | undefined;
    if (request?.type !== 'prevote' && request?.type !== 'prepare') return [];
    const isPreVote = request.type === 'prevote';
    const rank = isPreVote ? null : request.ballot;
    return { candidate: reaction.input!.from, voter: reaction.node, rank, isPreVote, ...refusalOf(reaction) };
  });
}

function refusalOf(reaction: Reaction): Pick<VoteCast, 'refusal' | 'gist'> {
  const reply = bodiesOf(reaction).find(({ type }) => ['promise', 'prevoted', 'refuse'].includes(type));
  if (reply?.type === 'promise' || (reply?.type === 'prevoted' && reply.granted)) return { refusal: null };
  if (reply?.type === 'refuse') return refusing('it has', `promised ballot ${formatBallot(reply.promised)}`);
  const voter = serverIn({ standing: () => reaction.standing }, reaction.node);
  if (voter === undefined) return { refusal: '' };
  if (!voter.mayLead) return refusing('it is', 'not a member');
  if (!voter.members[0]!.includes(reaction.input!.from))
    return refusing('it', 'does not know the candidate as a member');
  if (voter.isLeased || reply === undefined || !voter.trusts)
    return refusing('it has', 'granted a lease', `, which runs until it fires ${GRANT}`);
  if (voter.role === 'leader') return refusing('it', 'leads');
  return voter.role === 'candidate'
    ? refusing('it is', 'a candidate itself')
    : refusing('it has', 'not given up on a leader yet');
}

export function rejection(reaction: Reaction): string | null {
  const reply = bodiesOf(reaction).find((one) => one.type === 'refuse');
  return reply && reaction.input?.label !== 'prepare' ? `it has promised ballot ${formatBallot(reply.promised)}` : null;
}
