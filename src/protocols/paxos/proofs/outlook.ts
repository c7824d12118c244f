/** Searches the possible outcomes of a Paxos instance. Only prepares, promises and accepts affect the outcome. */
import { getPaged } from '#util/paged.ts';
import type { Outlook } from '#protocols/kit/proofs/outlook.ts';
import type { PaxosMessage } from '../machine/messages.ts';
import { RETRY } from '../machine/proposer.ts';
import type { PaxosState } from '../machine/state.ts';
import { words } from './model.ts';

const RELEVANT_TYPES: readonly PaxosMessage['type'][] = ['prepare', 'promise', 'accept'];

export const paxosOutlook: Outlook = {
  round: (state) => (state as PaxosState).proposer.round,
  timeouts: (slot) => ({ group: [], favourite: [RETRY + slot] }),
  model({ slot, states, rounds, candidate, asks, besides }) {
    const used = new Map((states as readonly PaxosState[]).map(({ node, proposer }) => [node, proposer.round]));
    return {
      words: { ...words, ignored: new Set([...words.ignored, 'learner', 'highest', 'seen']) },
      asks(node, given) {
        const { isProposer, proposer, learner } = given as PaxosState;
        const isFree = isProposer && !proposer.proposals.has(slot) && getPaged(learner.chosen, slot) === undefined;
        return isFree && (candidate ?? node) === node ? asks : [];
      },
      within(given) {
        const { node, proposer } = given as PaxosState;
        return proposer.round <= ((candidate ?? node) === node ? rounds : (used.get(node) ?? rounds));
      },
      fires: (timer) => timer === RETRY + slot,
      inert(given) {
        const message = given as PaxosMessage;
        return (
          message.instance !== slot ||
          !RELEVANT_TYPES.includes(message.type) ||
          (message.type === 'accept' && besides.includes(message.value))
        );
      },
    };
  },
};
