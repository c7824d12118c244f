/** Snapshots compact the log, and let followers catch up when the transactions they need are gone. */
import type { Saved } from '#protocols/kit/protocol.ts';
import { loadDatabase, saveDatabase } from '#protocols/log-service/database/database.ts';
import { takeSettled } from '#protocols/log-service/database/sessions.ts';
import { clearPaged, pagedEntries } from '#util/paged.ts';
import { dropPrefix } from '../../log-family/machine/log.ts';
import { nodesOf } from '../../log-family/machine/members.ts';
import { deletionRecord } from '../../log-family/machine/records.ts';
import { save, zxidAt } from './history.ts';
import { activeConfig } from './members.ts';
import { snapshotRecord } from './records.ts';
import { sendResult } from './replies.ts';
import type { Out, SavedSnapshot, ServerState } from './state.ts';
import { note } from './sentences.ts';

/** Saves the state machine and client sessions, then compacts the log, keeping `snapshotKeep` applied entries. */
export function takeSnapshot(state: ServerState, out: Out): void {
  const { commit: upTo } = state;
  const snapshot = {
    upTo,
    zxid: zxidAt(state, upTo),
    config: activeConfig(state),
    database: saveDatabase(state.database),
  };
  state.snapshot = snapshot;
  const compacted = Math.max(state.compacted, upTo - state.config.snapshotKeep);
  state.compactedZxid = zxidAt(state, compacted);
  save(state, state.current, out, [snapshotRecord(snapshot), ...dropPrefix(state, compacted)]);
  note(state, 'snapshot', { slot: upTo, deleted: compacted || null }, out);
}

/** Replaces the state machine and the whole log with a snapshot. Returns the records that do the same on disk. */
export function restoreSnapshot(state: ServerState, snapshot: SavedSnapshot): Saved[] {
  const { upTo, zxid, config, database } = snapshot;
  const records: Saved[] = [snapshotRecord(snapshot)];
  for (const [index] of pagedEntries(state.log)) if (index <= state.saved) records.push(deletionRecord(index));
  clearPaged(state.log);
  state.configs = [config.index > activeConfig(state).index ? config : activeConfig(state)];
  state.snapshot = snapshot;
  state.compacted = upTo;
  state.compactedZxid = zxid;
  state.last = upTo;
  state.saved = upTo;
  state.commit = upTo;
  state.database = loadDatabase(database);
  return records;
}

/** Emits the events for an installed snapshot. `from` is the first index that had not been delivered before. */
export function reportSnapshot({ upTo, config }: SavedSnapshot, from: number, out: Out): void {
  out.push({ type: 'apply', from, to: upTo, by: 'snapshot' });
  if (config.index > 0) out.push({ type: 'members', slot: config.index, members: nodesOf(config.members) });
}

/** Replies to waiting clients whose operations are included in a newly installed snapshot. */
export function answerFromSnapshot(state: ServerState, out: Out): void {
  for (const done of takeSettled(state.database.sessions, state.pending)) sendResult(state, done, done.result, out);
}
