/** What Raft and ZAB have in common when saves share a sync. See kit/syncing.ts. */
import type { NodeView, Saved } from '#protocols/kit/protocol.ts';
import type { SyncSettings } from '#protocols/kit/syncing.ts';
import { indexOf } from './records.ts';
import type { LogState } from './state.ts';

export const syncMode = {
  type: 'choice',
  default: 'serial',
  since: 7,
  before: 'serial',
  choices: [
    { value: 'serial', label: 'Serial', meaning: 'Every write waits for a sync of its own.' },
    { value: 'group', label: 'Group', meaning: 'Writes that arrive during a sync share the next one.' },
  ],
  group: 'Slow disks',
  label: 'Syncs',
  tooltip: 'How a server with a slow disk syncs its log.',
} as const;

export const logSyncing = {
  settings: ({ config }: { readonly config: SyncSettings }) => config,
  isEntry: (record: Saved) => record.value !== null && indexOf(record) > 0,
  isResult: ({ type }: { readonly type: string }) => type === 'response',
  lastSaved: ({ saved }: LogState) => saved,
  setDurable(state: LogState, index: number | undefined): void {
    state.durable = index;
  },
};

/** Returns the last index at which a leader may count its own copy. */
export function durableIndex({ durable, saved }: LogState): number {
  return durable ?? saved;
}

/** Hides the entries that are neither synced nor committed, because a crash would lose them. */
export function durableView<State extends LogState>(view: (state: State) => NodeView) {
  return (state: State): NodeView => {
    const whole = view(state);
    const last = Math.max(state.commit, state.durable ?? state.last);
    return last >= state.last ? whole : { ...view({ ...state, last }), status: whole.status };
  };
}
