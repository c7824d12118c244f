import { nameOf } from '../kit/protocol.ts';
import type { ZabMessage } from './machine/messages.ts';
import { zxidText } from './machine/zxid.ts';

export function pill(message: ZabMessage): string {
  switch (message.type) {
    case 'vote':
      return message.choice.leader === 0 ? 'vote' : `vote for ${nameOf(message.choice.leader)}`;
    case 'propose':
      return `propose ${zxidText(message.entry)}`;
    case 'new-epoch':
    case 'ack-epoch':
      return `${message.type} ${message.epoch}`;
    case 'new-leader':
    case 'ack':
      return `${message.type}, epoch ${message.epoch}`;
    default:
      return message.type;
  }
}
