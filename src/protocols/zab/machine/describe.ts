/** Describes messages and requests in words, for the event log and tooltips. */
import { nameOf } from '#protocols/kit/protocol.ts';
import { describeServiceMessage } from '#protocols/log-service/messages/describe.ts';
import { describeLogRequest } from '#protocols/log-service/log-request.ts';
import { describeCommand } from '#protocols/log-service/command.ts';
import type { ZabRequest } from './config.ts';
import type { Choice, Entry, Position, ZabMessage } from './messages.ts';
import { zxidText } from './zxid.ts';

/** Maximum number of transactions listed in a message's description. */
const ENTRIES_SHOWN = 4;

/** Describes a message's content, without naming the sender or the receiver. */
export function describe(message: ZabMessage): string {
  switch (message.type) {
    case 'vote': {
      const { mode, round, choice } = message;
      if (choice.leader === 0 && mode === 'looking') return 'asks who leads; it has no vote';
      if (mode === 'looking') return `would follow ${choiceText(choice)}; election ${round}`;
      return mode === 'leading'
        ? `has led since election ${round}`
        : `has followed ${nameOf(choice.leader)} since election ${round}`;
    }
    case 'follower-info':
      return `follows it, and has accepted epoch ${message.accepted}${message.joins ? '; it asks for a vote' : ''}`;
    case 'new-epoch':
      return `proposes epoch ${message.epoch}`;
    case 'ack-epoch': {
      const { epoch, current, last, counts } = message;
      return `${counts ? 'accepts' : 'had accepted'} epoch ${epoch}; its current epoch is ${current}, and its history ${last.index === 0 ? 'is empty' : `ends with ${positionText(last)}`}`;
    }
    case 'trunc':
      return `it has to remove ${message.to.index === 0 ? 'its whole history' : `all after ${positionText(message.to)}`}`;
    case 'diff':
      return `it lacks ${entriesText(message.entries) || 'nothing'}`;
    case 'snap':
      return `the database after ${positionText(message.to)}: ${message.database.length} characters`;
    case 'new-leader':
      return `epoch ${message.epoch} begins with ${message.base === 0 ? 'an empty history' : `the history up to transaction ${message.base}`}`;
    case 'ack':
      return message.upTo === 0
        ? `has the empty history of epoch ${message.epoch}`
        : `has the history of epoch ${message.epoch} up to transaction ${message.upTo}`;
    case 'up-to-date':
      return `epoch ${message.epoch} is established; ${message.upTo === 0 ? 'nothing is committed yet' : `committed up to transaction ${message.upTo}`}`;
    case 'propose':
      return `transaction ${message.index}: ${entryText(message.entry)}`;
    case 'commit':
      return `committed up to transaction ${message.upTo}`;
    case 'ping':
      return `leads in epoch ${message.epoch}, round ${message.round}`;
    case 'close':
      return `ends the connection of round ${message.round}`;
    case 'pong':
      return `follows in epoch ${message.epoch}, round ${message.round}`;
    default:
      return describeServiceMessage(message);
  }
}

/** Describes a candidate, such as `n3, with a history up to (2, 7) and current epoch 2`. */
function choiceText({ leader, current, last }: Choice): string {
  return `${nameOf(leader)}, with ${last.epoch === 0 ? 'an empty history' : `a history up to ${zxidText(last)}`} and current epoch ${current}`;
}

function positionText(position: Position): string {
  return `transaction ${position.index}, ${zxidText(position)}`;
}

export function entryText(entry: Entry): string {
  return `${zxidText(entry)} ${describeCommand(entry.command)}`;
}

function entriesText(entries: readonly Entry[]): string {
  const hidden = entries.length - ENTRIES_SHOWN;
  return entries.slice(0, ENTRIES_SHOWN).map(entryText).join(', ') + (hidden > 0 ? ` … ${hidden} more` : '');
}

export function describeRequest(request: ZabRequest): string {
  if (request.type === 'campaign') return 'look for a leader';
  if (request.type !== 'configure') return describeLogRequest(request)!;
  const { reads, followers } = request.config;
  return `use reads by ${reads}, followers ${followers}`;
}
