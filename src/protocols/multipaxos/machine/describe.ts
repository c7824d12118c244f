/** Describes messages and requests for the event log. */
import { leaseRequestText } from '#protocols/log-service/messages/describe.ts';
import { formatBallot } from '../../paxos-family/ballot.ts';
import { describeServiceMessage } from '#protocols/log-service/messages/describe.ts';
import { describeLogRequest } from '#protocols/log-service/log-request.ts';
import { describeCommand } from '#protocols/log-service/command.ts';
import type { MultiPaxosRequest } from './config.ts';
import type { MultiPaxosMessage, Promised, SlotItem } from './messages.ts';

/** Maximum number of slots listed in the description of a message. */
const ITEMS_SHOWN = 4;

/** Describes a message, without sender and receiver. */
export function describe(message: MultiPaxosMessage): string {
  switch (message.type) {
    case 'prepare':
      return `asks for a promise of ${formatBallot(message.ballot)} from slot ${message.from} on`;
    case 'promise':
      return describePromise(message);
    case 'accept':
      return `asks to accept ${formatItem(message)} (slot ${message.slot}); chosen up to ${message.upTo}`;
    case 'accepted':
      return `accepted ${formatBallot(message.ballot)} (slot ${message.slot})`;
    case 'refuse':
      return `refused ${formatBallot(message.ballot)}; it has promised ${formatBallot(message.promised)}`;
    case 'decide':
      return `all up to slot ${message.upTo} is chosen, says ${formatBallot(message.ballot)}`;
    case 'heartbeat': {
      const lease = leaseRequestText(message.lease);
      return `${formatBallot(message.ballot)} leads, round ${message.round}; chosen up to ${message.upTo}${lease}`;
    }
    case 'alive':
      return `still follows ${formatBallot(message.ballot)}, round ${message.round}`;
    case 'query':
      return `asks what was chosen from slot ${message.from} on`;
    case 'learned':
      return `chosen: ${formatItems(message.items)}${message.more ? ', and more' : ''}`;
    case 'snapshot':
      return `the state after slot ${message.upTo}, ${message.database.length} characters`;
    case 'prevote':
      return `asks who else misses the leader, to campaign with ${formatBallot(message.ballot)}`;
    case 'prevoted':
      return message.granted ? 'misses the leader too' : 'does not miss the leader';
    default:
      return describeServiceMessage(message);
  }
}

function describePromise({ ballot, items, next, edge }: Promised): string {
  const votes = items.length === 0 ? 'nothing' : formatItems(items);
  const more = next === 0 ? '' : `, and more from slot ${next} on`;
  const gone = edge === 0 ? '' : `; all up to slot ${edge} is chosen and no longer in the log`;
  return `promised ${formatBallot(ballot)}; it had accepted ${votes}${more}${gone}`;
}

function formatItems(items: readonly SlotItem[]): string {
  const shown = items.slice(0, ITEMS_SHOWN).map((item) => `slot ${item.slot} ${formatItem(item)}`);
  const hidden = items.length - shown.length;
  return shown.join(', ') + (hidden > 0 ? ` … ${hidden} more, the last in slot ${items.at(-1)!.slot}` : '');
}

/** Formats a ballot and command as `2.3 = put x = 3`. */
function formatItem({ ballot, command }: Pick<SlotItem, 'ballot' | 'command'>): string {
  return `${formatBallot(ballot)} = ${describeCommand(command)}`;
}

export function describeRequest(request: MultiPaxosRequest): string {
  if (request.type !== 'configure') return describeLogRequest(request)!;
  const { quorum, reads, window, followers } = request.config;
  const sizes = quorum.type === 'majority' ? 'majorities' : quorum.type;
  return `use ${sizes}, a window of ${window}, reads by ${reads}, followers ${followers}`;
}
