import type { HandKit } from '#kit/trace.ts';
import type { PaxosConfig } from '../machine/config.ts';
import type { PaxosMessage } from '../machine/messages.ts';
import { RETRY } from '../machine/proposer.ts';
import { lastRound } from './ballots.ts';
import { outcome } from './outcome.ts';
import { plan } from './plan.ts';
import { retell } from './retell.ts';

export const paxosHand: HandKit<PaxosConfig> = {
  timeouts: [RETRY],
  placeOf: (message: PaxosMessage) => ({
    rank: 'ballot' in message ? message.ballot : undefined,
    slot: message.instance,
  }),
  aliases: { vote: 'accepted', votes: 'accepted', refusal: 'nack', reject: 'nack', rejection: 'nack' },
  phases: { plan, outcome, retell, lastRound },
};
