/** Snapshots compact the log, and let followers catch up when the entries they need are gone. (Paper, section 7.) */
import type { NodeId, Saved } from '#protocols/kit/protocol.ts';
import { loadDatabase, saveDatabase } from '#protocols/log-service/database/database.ts';
import { takeSettled } from '#protocols/log-service/database/sessions.ts';
import { clearPaged, deletePaged, getPaged } from '#util/paged.ts';
import { dropPrefix } from '../../log-family/machine/log.ts';
import { nodesOf } from '../../log-family/machine/members.ts';
import { deletionRecord } from '../../log-family/machine/records.ts';
import { send } from '../../log-family/machine/state.ts';
import { save, termAt } from './log.ts';
import { configAt, votersOf } from './members.ts';
import type { InstallSnapshot } from './messages.ts';
import { snapshotRecord } from './records.ts';
import { sendResult } from './replies.ts';
import type { Out, SavedSnapshot, ServerState } from './state.ts';
import { becomeFollower } from './terms.ts';
import { note } from './sentences.ts';

/** Saves the state machine and client sessions, then compacts the log, keeping `snapshotKeep` applied entries. */
export function takeSnapshot(state: ServerState, out: Out): void {
  const { commit: upTo } = state;
  const snapshot = {
    upTo,
    term: termAt(state, upTo)!,
    config: configAt(state, upTo),
    database: saveDatabase(state.database),
  };
  state.snapshot = snapshot;
  const compacted = Math.max(state.compacted, upTo - state.config.snapshotKeep);
  state.compactedTerm = termAt(state, compacted)!;
  save(state, out, [snapshotRecord(snapshot), ...dropPrefix(state, compacted)]);
  note(state, 'snapshot', { slot: upTo, deleted: compacted || null }, out);
}

/** Installs the leader's snapshot, sent because the entries this follower needs are compacted. (Paper, figure 13.) */
export function onInstallSnapshot(state: ServerState, from: NodeId, message: InstallSnapshot, out: Out): void {
  becomeFollower(state, from, out);
  const { term, index: upTo, entryTerm, config } = message;
  if (upTo <= state.commit) save(state, out);
  else {
    const first = state.commit + 1;
    const records = restoreSnapshot(state, { upTo, term: entryTerm, config, database: JSON.parse(message.database) });
    save(state, out, records);
    out.push({ type: 'apply', from: first, to: upTo, by: 'snapshot' });
    note(state, 'installed', { first, last: upTo }, out);
    if (config.index > 0) out.push({ type: 'members', slot: config.index, members: nodesOf(votersOf(config)) });
    answerFromSnapshot(state, out);
  }
  send(from, { type: 'appended', term, diskId: state.diskId, upTo }, out);
}

/**
 * Replaces the state machine with a snapshot. Later entries are kept only if the log contains the snapshot's last
 * entry. Returns the records that make the same change on disk.
 */
export function restoreSnapshot(state: ServerState, snapshot: SavedSnapshot): Saved[] {
  const { upTo, term, config, database } = snapshot;
  const follows = termAt(state, upTo) === term;
  const records: Saved[] = [snapshotRecord(snapshot)];
  for (let index = state.compacted + 1; index <= (follows ? upTo : state.last); index++) {
    if (getPaged(state.log, index) !== undefined && index <= state.saved) records.push(deletionRecord(index));
    deletePaged(state.log, index);
  }
  if (!follows) {
    clearPaged(state.log);
    state.last = upTo;
    state.saved = upTo;
  }
  state.configs = [config, ...(follows ? state.configs.filter(({ index }) => index > upTo) : [])];
  state.snapshot = snapshot;
  state.compacted = upTo;
  state.compactedTerm = term;
  state.commit = upTo;
  state.database = loadDatabase(database);
  return records;
}

/** Replies to waiting clients whose operations are included in a newly installed snapshot. */
function answerFromSnapshot(state: ServerState, out: Out): void {
  for (const done of takeSettled(state.database.sessions, state.pending)) sendResult(done, done.result, out);
}
