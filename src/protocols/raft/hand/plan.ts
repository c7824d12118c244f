/** Which of Raft's messages pass in an election or a replication By hand. */
import type { HandView, Selection, WaitingMessage } from '#protocols/kit/trace.ts';
import { campaignPlanner } from '#protocols/log-service/hand/campaign.ts';
import { prompt } from '#protocols/log-service/hand/moves.ts';
import { logPlanner } from '#protocols/log-service/hand/plan.ts';
import { serverIn } from '#protocols/log-service/hand/standing.ts';
import type { RaftStanding } from '../machine/by-hand.ts';
import type { RaftMessage } from '../machine/messages.ts';
import { CONTACT } from '../machine/timers.ts';

type LogEnd = Pick<RaftStanding, 'last' | 'lastTerm'>;

const ELECTION_REPLIES = ['pre-voted', 'vote', 'refuse'];
const REPLICATION_REPLIES = ['appended', 'mismatch', 'refuse', 'join'];

/** Paper, section 5.4.1. */
export const isEligible = (own: LogEnd, voter: LogEnd): boolean =>
  (own.lastTerm - voter.lastTerm || own.last - voter.last) >= 0;

function isRequest({ message }: WaitingMessage, { role, round }: RaftStanding): boolean {
  const body = message as RaftMessage | null;
  const type = role === 'pre-candidate' ? 'pre-vote' : 'request-vote';
  return body?.type === type && body.term === round;
}

export const plan = logPlanner({
  campaign: campaignPlanner<RaftStanding>({ leaseTimer: CONTACT, skipsRounds: false, isRequest, isEligible }),
  repair(view, { node, index }, to) {
    const { match, last } = serverIn<RaftStanding>(view, node)!;
    const upTo = index ?? last;
    return (match[to] ?? upTo) < upTo ? [prompt(node, { action: 'send-again', to, slots: [upTo] })] : [];
  },
  canTransfer: true,
});

/** A step delivers only what its node and its peers say to each other about its own election or replication. */
export function passes(view: HandView, { step, peers, round }: Selection, waiting: WaitingMessage): boolean {
  const { from, to, label } = waiting;
  const message = waiting.message as RaftMessage | null;
  const own = serverIn<RaftStanding>(view, step.node);
  if (message === null || own === undefined || isOfEarlierTerm(message, round)) return false;

  const isFromPeer = to === step.node && peers.includes(from);
  const isToPeer = from === step.node && peers.includes(to);
  if (step.type === 'replicate')
    return isFromPeer
      ? REPLICATION_REPLIES.includes(label)
      : isToPeer && replicatesUpTo(waiting, step.index ?? Infinity);
  return isFromPeer
    ? ELECTION_REPLIES.includes(label)
    : isToPeer && isRequest(waiting, own) && !asksTooEarly(waiting, own, step);
}

function isOfEarlierTerm(message: RaftMessage, term: number): boolean {
  return 'term' in message && message.term < term;
}

/** Entries after the step's index wait for a later step. A snapshot passes whatever it covers. */
function replicatesUpTo({ message, label }: WaitingMessage, index: number): boolean {
  const body = message as RaftMessage;
  return body.type === 'append-entries' ? body.prevIndex + body.entries.length <= index : label === 'install-snapshot';
}

/** On its way to a later term, the candidate must not win an earlier one. */
function asksTooEarly({ label }: WaitingMessage, own: RaftStanding, step: Selection['step']): boolean {
  return label === 'request-vote' && 'round' in step && own.round < step.round!;
}
