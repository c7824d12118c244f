import { stepValueText, type HandKit } from '#protocols/kit/trace.ts';
import { formatBallot, isBallot } from '../../paxos-family/ballot.ts';
import type { PaxosConfig } from '../machine/config.ts';
import type { PaxosMessage } from '../machine/messages.ts';
import { RETRY } from '../machine/proposer.ts';
import { bids, holds, lastRound, voteText } from './ballots.ts';
import { obstacles, storedObstacles } from './obstacles.ts';
import { extras } from './extras.ts';
import { miscounted, outcome } from './outcome.ts';
import { plan, planSending } from './plan.ts';
import { retell } from './retell.ts';
import { answered } from './answer-log.ts';
import { messageAliases } from '../../paxos-family/message-aliases.ts';

export const paxosHand: HandKit<PaxosConfig> = {
  timeouts: [RETRY],
  placeOf: (message: PaxosMessage) => ({
    rank: 'ballot' in message ? message.ballot : undefined,
    slot: message.instance,
  }),
  aliases: messageAliases,
  gistOf(message: PaxosMessage) {
    if ('value' in message) return stepValueText(message.value);
    if (message.type === 'nack') return `promised ${formatBallot(message.promised)}`;
    if (message.type === 'learned') return stepValueText(message.items[0]!.value);
    if (message.type !== 'promise' || !isBallot(message.acceptedBallot)) return undefined;
    return voteText(message.acceptedValue, message.acceptedBallot);
  },
  obstacles,
  storedObstacles,
  phases: { extras, plan, planSending, answered, outcome, miscounted, retell, lastRound, bids, holds },
};
