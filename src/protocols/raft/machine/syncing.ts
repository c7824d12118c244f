/**
 * Group commit, as in etcd's `raftNode.start`: one `Ready` holds all entries that arrived during the last sync. A leader
 * sends them before it syncs, and a follower answers afterwards. No clock ticks during the sync.
 */
import type { SyncRules } from '#protocols/kit/syncing.ts';
import { logSyncing } from '../../log-family/machine/syncing.ts';
import { finishStep } from './leader.ts';
import type { RaftMessage } from './messages.ts';
import type { Out, ServerState } from './state.ts';

export const syncing: SyncRules<ServerState, RaftMessage, Out[number]> = {
  ...logSyncing,
  // Truncating the log and installing a snapshot both replace `configs`.
  steadyState: ({ term, vote, mode, configs, wasMember, config }) => [term, vote, mode, configs, wasMember, config],
  awaitsSync: ({ type }) => type === 'appended' || type === 'mismatch',
  onDurable(state) {
    const out: Out = [];
    if (state.leading !== null) finishStep(state, out);
    return out;
  },
};
