import type { PhaseReader } from '../kit/face/phases.ts';
import { isBallot } from '../paxos-family/ballot.ts';
import type { PaxosRequest } from './machine/config.ts';
import type { PaxosMessage } from './machine/messages.ts';

export const phases: PhaseReader<PaxosMessage> = {
  requests: ['prepare', 'accept'],
  isShared: false,
  read(message) {
    const slot = message.instance;
    switch (message.type) {
      case 'prepare':
        return { type: 'request', phase: 1, rank: message.ballot, slot };
      case 'accept':
        return { type: 'request', phase: 2, rank: message.ballot, slot, value: message.value };
      case 'promise': {
        const { ballot, acceptedBallot: rank, acceptedValue: value } = message;
        const votes = isBallot(rank) ? [{ slot, rank, value }] : [];
        return { type: 'promise', rank: ballot, slot, votes, next: 0, edge: 0 };
      }
      case 'accepted':
        return { type: 'vote', rank: message.ballot, cast: { slot, value: message.value } };
      case 'nack':
        return { type: 'refusal', rank: message.ballot, rival: message.promised };
      default:
        return null;
    }
  },
  wanted(given) {
    const request = given as PaxosRequest;
    return request.type === 'propose' ? { slot: request.instance, value: request.value, round: request.round } : null;
  },
};
