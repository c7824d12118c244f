/**
 * Searches the possible outcomes of a Raft entry. Every new leader appends an entry, so any uncommitted index can be
 * filled.
 */
import type { Outlook } from '#protocols/kit/proofs/outlook.ts';
import { textOf } from '#protocols/log-service/command.ts';
import { termAt } from '../machine/log.ts';
import type { RaftMessage } from '../machine/messages.ts';
import type { ServerState } from '../machine/state.ts';
import { CONTACT, ELECTION, RETRY } from '../machine/timers.ts';
import { words } from './model.ts';

const RELEVANT_TYPES: readonly RaftMessage['type'][] = [
  'pre-vote',
  'pre-voted',
  'request-vote',
  'vote',
  'appended',
  'mismatch',
  'install-snapshot',
  'timeout-now',
];

export const raftOutlook: Outlook = {
  round: (state) => (state as ServerState).term,
  timeouts: () => ({ group: [CONTACT], favourite: [RETRY, ELECTION] }),
  model({ slot, states, rounds, candidate, asks, besides }) {
    const servers = states as readonly ServerState[];
    const last = Math.max(slot - 1, ...servers.map((server) => server.last));
    const led = Math.max(0, ...servers.map((server) => termAt(server, server.last) ?? 0));
    const begun = new Map(
      servers.map(({ node, mode, term, election }) => [
        node,
        { term: mode === 'follower' ? null : term, asks: election !== null },
      ]),
    );
    return {
      // The leader's connectivity counters depend only on timing.
      words: { ...words, ignored: new Set([...words.ignored, 'round', 'missedRetries', 'missedHeartbeats']) },
      asks(_, given) {
        const { mode, last: length } = given as ServerState;
        return mode === 'leader' && length < slot ? asks.slice(slot - length - 1, slot - length) : [];
      },
      within(given) {
        const { node, term, mode, election, last: length } = given as ServerState;
        // Each term without a leader so far can add one entry.
        if (term > rounds || length > last + rounds - led) return false;
        const own = begun.get(node);
        return (
          (candidate ?? node) === node ||
          ((mode === 'follower' || term === own?.term) && (election === null || own?.asks === true))
        );
      },
      fires: (timer) => timer === ELECTION || timer === CONTACT,
      inert(given) {
        const message = given as RaftMessage;
        // A new request cannot affect the slot if the logs already reach it.
        if (message.type === 'request') return last >= slot;
        if (message.type !== 'append-entries') return !RELEVANT_TYPES.includes(message.type);
        const entry = message.entries[slot - message.prevIndex - 1];
        return entry !== undefined && besides.includes(textOf(entry.command));
      },
    };
  },
};
