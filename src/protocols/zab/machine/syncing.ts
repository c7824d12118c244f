/**
 * Shared syncs, as in ZooKeeper's `SyncRequestProcessor`: a thread syncs all queued transactions at once, and then
 * acknowledges them. The leader's own acknowledgement is one among others, so a quorum of followers can commit without
 * it. A server finishes its queue before it enters an election.
 */
import type { SyncRules } from '#protocols/kit/syncing.ts';
import { logSyncing } from '../../log-family/machine/syncing.ts';
import { advanceLeader } from './leader.ts';
import type { ZabMessage } from './messages.ts';
import type { Out, ServerState } from './state.ts';

export const syncing: SyncRules<ServerState, ZabMessage, Out[number]> = {
  ...logSyncing,
  steadyState({ phase, sync, leading, round, configs, wasMember, config }) {
    if (phase === 'election' || phase === 'discovery' || sync !== null) return null;
    // A transaction that was proposed to nobody joins the history only once it is durable, so a DIFF must wait for it.
    const proposes = leading !== null && [...leading.followers.values()].some(({ stage }) => stage !== 'called');
    return [round, proposes, configs, wasMember, config];
  },
  awaitsSync: ({ type }) => type === 'ack',
  onDurable(state) {
    const out: Out = [];
    if (state.leading !== null) advanceLeader(state, state.leading, out);
    return out;
  },
};
