/**
 * Searches the possible outcomes of a Multi-Paxos slot. A command that no client has requested yet can still take the
 * slot while a leader finds it empty.
 */
import type { Outlook } from '#protocols/kit/proofs/outlook.ts';
import { textOf } from '#protocols/log-service/command.ts';
import type { MultiPaxosMessage } from '../machine/messages.ts';
import type { ServerState } from '../machine/state.ts';
import { ELECTION, GRANT, LEARN, RETRY } from '../machine/timers.ts';
import { words } from './model.ts';

const RELEVANT_TYPES: readonly MultiPaxosMessage['type'][] = [
  'request',
  'prepare',
  'promise',
  'accept',
  'prevote',
  'prevoted',
];

export const multipaxosOutlook: Outlook = {
  round: (state) => (state as ServerState).round,
  timeouts: () => ({ group: [GRANT], favourite: [LEARN, RETRY] }),
  campaign: { type: 'campaign' },
  model({ slot, states, rounds, candidate, asks, besides }) {
    const servers = states as readonly ServerState[];
    // Proposals in later slots cannot affect this one.
    const last = Math.max(slot, ...servers.map(({ highest }) => highest));
    const begun = new Map(
      servers.map(({ node, term, preVoteRound }) => [node, { round: term?.ballot.round, asks: preVoteRound !== null }]),
    );
    return {
      // Also ignore client responses and catch-up state.
      words: {
        ...words,
        ignored: new Set([
          ...words.ignored,
          'database',
          'pending',
          'catchUpTarget',
          'catchUpTimerSet',
          'queryInFlight',
        ]),
      },
      asks(_, given) {
        const { mode, term } = given as ServerState;
        return mode === 'leader' && term !== null && term.next <= slot
          ? asks.slice(slot - term.next, slot - term.next + 1)
          : [];
      },
      within(given) {
        const { node, round, term, preVoteRound } = given as ServerState;
        if (round > rounds || (term !== null && term.next > last + 1)) return false;
        const own = begun.get(node);
        return (
          (candidate ?? node) === node ||
          ((term === null || term.ballot.round === own?.round) && (preVoteRound === null || own?.asks === true))
        );
      },
      fires: (timer) => timer === ELECTION || timer === GRANT,
      inert(given) {
        const message = given as MultiPaxosMessage;
        return (
          !RELEVANT_TYPES.includes(message.type) ||
          (message.type === 'accept' && (message.slot !== slot || besides.includes(textOf(message.command))))
        );
      },
    };
  },
};
