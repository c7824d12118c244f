import type { RaftMessage } from './machine/messages.ts';

export const pillName = ({ type }: RaftMessage): string => (type === 'append-entries' ? 'append' : type);

/** A bare number is a log index; a term is named as one. */
export function pill(message: RaftMessage): string {
  switch (message.type) {
    case 'append-entries': {
      const [first, last] = [message.prevIndex + 1, message.prevIndex + message.entries.length];
      return last < first ? pillName(message) : `${pillName(message)} ${first === last ? first : `${first}–${last}`}`;
    }
    case 'appended':
      return `appended ${message.upTo}`;
    case 'request-vote':
    case 'vote':
    case 'refuse':
      return `${message.type}, term ${message.term}`;
    default:
      return message.type;
  }
}
