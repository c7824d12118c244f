/** Describes messages and requests in words, for the event log and tooltips. */
import { leaseRequestText } from '#protocols/log-service/messages/describe.ts';
import { nameOf } from '#protocols/kit/protocol.ts';
import { describeServiceMessage } from '#protocols/log-service/messages/describe.ts';
import { describeLogRequest } from '#protocols/log-service/log-request.ts';
import { describeCommand } from '#protocols/log-service/command.ts';
import type { RaftRequest } from './config.ts';
import type { Entry, RaftMessage, Refuse } from './messages.ts';

/** Maximum number of entries listed in a message's description. */
const ENTRIES_SHOWN = 4;

export const reasons: { readonly [why in Refuse['why']]: string } = {
  term: 'the request’s term is stale',
  voted: 'it has voted for another',
  log: 'its own log is more up to date',
  leader: 'it hears a leader',
};

/** Describes a message's content, without naming the sender or the receiver. */
export function describe(message: RaftMessage): string {
  switch (message.type) {
    case 'pre-vote':
      return `asks who would vote for it in term ${message.term}; its log ends at ${positionText(message.lastIndex, message.lastTerm)}`;
    case 'pre-voted':
      return message.granted
        ? `would vote for it in term ${message.term}`
        : `would not vote for it in term ${message.term}`;
    case 'request-vote': {
      const why = message.transfer ? ', for the leader hands over' : '';
      return `asks for a vote in term ${message.term}${why}; its log ends at ${positionText(message.lastIndex, message.lastTerm)}`;
    }
    case 'vote':
      return `votes for it in term ${message.term}`;
    case 'refuse':
      return `refused, in term ${message.term}: ${reasons[message.why]}`;
    case 'append-entries': {
      const { term, prevIndex, prevTerm, entries, commit } = message;
      return `term ${term}, after ${positionText(prevIndex, prevTerm)}: ${formatEntries(entries, prevIndex + 1)}; committed up to ${commit}`;
    }
    case 'appended':
      return `has the log of term ${message.term} up to entry ${message.upTo}`;
    case 'mismatch':
      return `has another entry ${message.prevIndex}, or none; go back to entry ${message.hint}`;
    case 'heartbeat': {
      const lease = leaseRequestText(message.lease);
      return `leads in term ${message.term}, round ${message.round}; committed up to ${message.commit}${lease}`;
    }
    case 'alive':
      return `follows in term ${message.term}, round ${message.round}`;
    case 'install-snapshot':
      return `the state after ${positionText(message.index, message.entryTerm)}, ${message.database.length} characters`;
    case 'timeout-now':
      return `begin an election now: term ${message.term} is to end`;
    default:
      return describeServiceMessage(message);
  }
}

/** Formats a log position, such as `entry 7 of term 2`. */
function positionText(index: number, term: number): string {
  return index === 0 ? 'the beginning' : `entry ${index} of term ${term}`;
}

function formatEntries(entries: readonly Entry[], first: number): string {
  const shown = entries
    .slice(0, ENTRIES_SHOWN)
    .map(({ term, command }, i) => `entry ${first + i} = ${describeCommand(command)} (term ${term})`);
  const hidden = entries.length - shown.length;
  return shown.join(', ') + (hidden > 0 ? ` … ${hidden} more` : '');
}

export function describeRequest(request: RaftRequest): string {
  if (request.type === 'transfer') return `hand the leadership to ${nameOf(request.to)}`;
  if (request.type !== 'configure') return describeLogRequest(request)!;
  const { reads, preVote, checkQuorum, changes, followers } = request.config;
  const on = (flag: boolean): string => (flag ? 'on' : 'off');
  return `use PreVote ${on(preVote)}, CheckQuorum ${on(checkQuorum)}, ${changes} membership changes, reads by ${reads}, followers ${followers}`;
}
