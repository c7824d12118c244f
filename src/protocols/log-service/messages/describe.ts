import { nameOf } from '#protocols/kit/protocol.ts';
import { timeText } from '#util/format.ts';
import { usesReleasedWording } from '#util/released-wording.ts';
import type { ClientMessage } from './client-messages.ts';
import { describeMember } from '../command.ts';
import { describeChange } from '../log-request.ts';
import type { MemberMessage } from '../members/messages.ts';
import { describeOperation, describeResult } from '../operation.ts';

export function describeServiceMessage(message: ClientMessage | MemberMessage): string {
  const id = usesReleasedWording() && 'sequence' in message ? `${message.session}#${message.sequence}` : '';
  switch (message.type) {
    case 'request':
      return `${nameOf(message.client)}${id && `.${id}`} wants ${describeOperation(message.operation)}`;
    case 'response':
      return `${id && `${id}: `}${describeResult(message.result)}`;
    case 'redirect': {
      const whom = message.leader === 0 ? 'it knows of no leader' : `ask ${nameOf(message.leader)}`;
      return `refused${id && ` ${id}`}: ${message.why}; ${whom}`;
    }
    case 'join':
      return `${describeMember(message)} asks to be a member`;
    case 'change':
      return describeChange(message.add, message.remove, 's');
    case 'answer':
      return `${message.ok ? 'done' : 'refused'}: ${message.text}`;
  }
}

/** Ends the description of a leader's message. @param lease µs; 0 if it asks for none */
export function leaseRequestText(lease: number): string {
  if (lease === 0) return '';
  return `; asks for a lease of ${usesReleasedWording() ? `${lease / 1000} ms` : timeText(lease)}`;
}
