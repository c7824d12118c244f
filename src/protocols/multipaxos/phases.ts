import type { PhaseReader } from '../kit/face/phases.ts';
import { textOf } from '../log-service/command.ts';
import type { MultiPaxosMessage } from './machine/messages.ts';
import { HEARTBEAT } from './machine/timers.ts';

export const phases: PhaseReader<MultiPaxosMessage> = {
  requests: ['prepare', 'accept'],
  isShared: true,
  termTimer: HEARTBEAT,
  read(message) {
    switch (message.type) {
      case 'prepare':
        return { type: 'request', phase: 1, rank: message.ballot, slot: message.from };
      case 'accept':
        return { type: 'request', phase: 2, rank: message.ballot, slot: message.slot, value: textOf(message.command) };
      case 'promise': {
        const { ballot: rank, from, items, next, edge } = message;
        const votes = items.map(({ slot, ballot, command }) => ({ slot, rank: ballot, value: textOf(command) }));
        return { type: 'promise', rank, slot: from, votes, next, edge };
      }
      case 'accepted':
        return { type: 'vote', rank: message.ballot };
      case 'refuse':
        return { type: 'refusal', rank: message.ballot, rival: message.promised };
      default:
        return null;
    }
  },
};
