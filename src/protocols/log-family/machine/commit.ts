/** Applies committed entries to the state machine, in log order. */
import type { NodeId } from '#protocols/kit/actors.ts';
import type { Rank } from '#protocols/kit/votes/rank.ts';
import { textOf, type Member } from '#protocols/log-service/command.ts';
import { applyOperation } from '#protocols/log-service/database/database.ts';
import type { OperationResult } from '#protocols/log-service/operation.ts';
import { sessionKey } from '#protocols/log-service/database/sessions.ts';
import { entryAt } from './log.ts';
import type { OperationId } from './requests.ts';
import type { LogConfig } from './settings.ts';
import type { Effects, LogState } from './state.ts';

/** Callbacks for the steps in which Raft and ZAB differ when they apply a committed entry. */
interface Hooks<State, Out> {
  sendResult(state: State, request: OperationId, result: OperationResult, out: Out): void;
  applyConfig(state: State, index: number, members: readonly Member[], out: Out): void;
  takeSnapshot(state: State, out: Out): void;
}

interface SnapshotState extends LogState {
  readonly config: LogConfig;
  readonly snapshot: { readonly upTo: number } | null;
}

/** Advances the commit index to `upTo`, applies the new entries, and takes a snapshot if one is due. */
export function commitEntries<State extends SnapshotState, Out extends Effects>(
  state: State,
  upTo: number,
  rank: Rank,
  quorum: readonly NodeId[],
  out: Out,
  hooks: Hooks<State, Out>,
): void {
  const from = state.commit + 1;
  if (upTo < from) return;
  for (let slot = from; slot <= upTo; slot++)
    out.push({ type: 'chosen', slot, value: textOf(entryAt(state, slot)!.command), rank, quorum });
  out.push({ type: 'apply', from, to: upTo, by: 'log' });
  for (let index = from; index <= upTo; index++) {
    const { command } = entryAt(state, index)!;
    state.commit = index;
    if (command.type === 'members') hooks.applyConfig(state, index, command.members, out);
    if (command.type !== 'operation') continue;
    const { client, session, sequence, operation } = command;
    const result = applyOperation(state.database, client, session, sequence, operation);
    const key = sessionKey(client, session);
    // Only the server that appended the operation replies to the client.
    if (state.pending.get(key)?.sequence !== sequence) continue;
    state.pending.delete(key);
    hooks.sendResult(state, command, result, out);
  }
  const { snapshotEvery } = state.config;
  if (snapshotEvery > 0 && state.commit - (state.snapshot?.upTo ?? 0) >= snapshotEvery) hooks.takeSnapshot(state, out);
}
