/**
 * Searches the possible outcomes of a ZAB transaction: the elections, the adopted history, and new requests if the
 * leader's history ends before the slot.
 */
import type { Outlook } from '#protocols/kit/proofs/outlook.ts';
import type { ServerState } from '../machine/state.ts';
import { FINALIZE, VOTE } from '../machine/timers.ts';
import { agreement, INERT, words } from './model.ts';

/** Additional elections and epochs to search: one for a leader that fails to synchronise, and one for its successor. */
const EXTRA_ROUNDS = 2;

export const zabOutlook: Outlook = {
  round: (state) => Math.max((state as ServerState).accepted, (state as ServerState).round),
  timeouts: () => ({ group: [VOTE, FINALIZE], favourite: [] }),
  model: ({ slot, rounds, asks }) => ({
    // Missed pings matter here, because they make an unanswered leader step down.
    words: { ...words, ignored: new Set([...words.ignored].filter((field) => field !== 'missedPings')) },
    agreement,
    asks(_, given) {
      const { mode, phase, last } = given as ServerState;
      return mode === 'leading' && phase === 'broadcast' && last < slot ? asks.slice(slot - last - 1, slot - last) : [];
    },
    within: (given) => Math.max((given as ServerState).accepted, (given as ServerState).round) < rounds + EXTRA_ROUNDS,
    inert: (message) => INERT.includes((message as { readonly type: (typeof INERT)[number] }).type),
  }),
};
