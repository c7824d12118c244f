/** Which messages of Multi-Paxos pass in an election or a replication By hand. */
import type { HandView, Selection, WaitingMessage } from '#protocols/kit/trace.ts';
import { campaignPlanner } from '#protocols/log-service/hand/campaign.ts';
import { prompt } from '#protocols/log-service/hand/moves.ts';
import { logPlanner } from '#protocols/log-service/hand/plan.ts';
import type { Repair } from '#protocols/log-service/hand/replicate.ts';
import { serverIn } from '#protocols/log-service/hand/standing.ts';
import { sameBallot } from '../../paxos-family/ballot.ts';
import type { MultiPaxosStanding } from '../machine/by-hand.ts';
import { ITEMS_MAX, type MultiPaxosMessage } from '../machine/messages.ts';
import { GRANT } from '../machine/timers.ts';

function isRequest({ message }: WaitingMessage, { role, round }: MultiPaxosStanding): boolean {
  const body = message as MultiPaxosMessage | null;
  const type = role === 'pre-candidate' ? 'prevote' : 'prepare';
  return body?.type === type && body.ballot.round === round;
}

const repair: Repair = (view, { node, index }, to) => {
  const [own, peer] = [serverIn<MultiPaxosStanding>(view, node)!, serverIn<MultiPaxosStanding>(view, to)!];
  const knows = ({ applied, chosen }: MultiPaxosStanding, slot: number) => slot <= applied || chosen.includes(slot);
  const has = (slot: number) => knows(peer, slot) || (sameBallot(peer.rank, own.rank) && peer.voted.includes(slot));
  const slots: number[] = [];
  const first = index ?? Math.min(own.applied, peer.applied) + 1;
  for (let slot = first; slot <= (index ?? own.last) && slots.length < ITEMS_MAX; slot++)
    if (own.lacking[slot]?.includes(to) ?? (knows(own, slot) && !has(slot))) slots.push(slot);
  if (slots.length > 0) return [prompt(node, { action: 'send-again', to, slots, canVote: peer.mayLead })];
  return own.isUncovered && !own.votes.includes(to) ? [prompt(node, { action: 'ask-again', to })] : [];
};

export const plan = logPlanner({
  campaign: campaignPlanner({ leaseTimer: GRANT, skipsRounds: true, isRequest, isEligible: () => true }),
  repair,
  canTransfer: false,
});

/** Between the step's node and its peers, an election delivers phase 1, and a replication phase 2 of its slots. */
export function passes(view: HandView, { step, peers, round }: Selection, waiting: WaitingMessage): boolean {
  const { from, to, label } = waiting;
  const message = waiting.message as MultiPaxosMessage | null;
  const own = serverIn<MultiPaxosStanding>(view, step.node);
  const isReply = to === step.node && peers.includes(from);
  if (message === null || own === undefined || !(isReply || (from === step.node && peers.includes(to)))) return false;
  // A candidate or leader that is behind must catch up before it can go on.
  if (isReply && (label === 'learned' || label === 'snapshot')) return true;
  if (step.type !== 'replicate') {
    if (isReply) return ['prevoted', 'promise', 'refuse'].includes(label);
    // The replies to a pre-vote raise the next round, while its requests keep theirs.
    return label === 'query' || isRequest(waiting, own) || (label === 'prevote' && own.role === 'pre-candidate');
  }
  const isWanted = (slot: number): boolean => (step.index ?? slot) === slot;
  switch (message.type) {
    case 'accept':
    case 'accepted':
      return sameBallot(message.ballot, { round, node: step.node }) && isWanted(message.slot);
    case 'refuse':
      return isReply;
    case 'learned':
      return message.items.every(({ slot }) => isWanted(slot));
    case 'snapshot':
      return true;
    // After a change of members, the leader needs promises of the new ones.
    case 'prepare':
    case 'promise':
      return sameBallot(message.ballot, { round, node: step.node }) && own.isUncovered;
    default:
      return isReply && label === 'join' && step.index === undefined;
  }
}
