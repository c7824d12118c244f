/**
 * Snapshots replace a prefix of the log with the saved state machine (*Paxos Made Live*, section 5.5). A server that
 * asks for compacted slots receives the snapshot.
 *
 * A snapshot is also taken when a membership change is applied and when it takes effect. The disk does not record which
 * slots are chosen, so a restarted server might otherwise know only members that have long been removed.
 */
import { assert } from '#util/assert.ts';
import { loadDatabase, saveDatabase } from '#protocols/log-service/database/database.ts';
import { compareBallots } from '../../paxos-family/ballot.ts';
import { deletePaged, getPaged, pagedEntries } from '#util/paged.ts';
import type { NodeId, Saved } from '#protocols/kit/protocol.ts';
import { catchUpTo } from './catchup.ts';
import { onMembersChanged, preempt } from './election.ts';
import { becomeMember } from './joining.ts';
import { isAcceptor, nodesOf } from './members.ts';
import type { Snapshot } from './messages.ts';
import { logRecord, snapshotRecord } from './records.ts';
import { answerAll } from './queue.ts';
import { note } from './sentences.ts';
import type { Out, SavedSnapshot, ServerState } from './state.ts';

/** Saves a snapshot atomically with the records in `others`. With `truncate`, also compacts the log. */
export function takeSnapshot(state: ServerState, truncate: boolean, others: readonly Saved[], out: Out): void {
  const { applied: upTo, appliedBallot: ballot, configs, database } = state;
  const snapshot: SavedSnapshot = { upTo, ballot, configs: [...configs], database: saveDatabase(database) };
  state.snapshot = snapshot;
  const records: Saved[] = [snapshotRecord(snapshot), ...others];
  if (truncate) records.push(...truncateLog(state, upTo - state.config.snapshotKeep));
  out.push({ type: 'save', records });
  note(state, 'snapshot', { slot: upTo, deleted: state.compactedUpTo || null }, out);
}

/** Deletes the log up to a slot from memory. @returns the matching deletions for the disk */
function truncateLog(state: ServerState, upTo: number): Saved[] {
  const records: Saved[] = [];
  for (let slot = state.compactedUpTo + 1; slot <= upTo; slot++) {
    if (getPaged(state.votes, slot) !== undefined) records.push(logRecord(slot, null));
    deletePaged(state.votes, slot);
    deletePaged(state.chosen, slot);
  }
  state.compactedUpTo = Math.max(state.compactedUpTo, upTo);
  return records;
}

/** Installs a peer's snapshot if it is ahead of this server, and deletes the log that it covers. */
export function onSnapshot(state: ServerState, from: NodeId, message: Snapshot, out: Out): void {
  const { upTo, ballot, configs } = message;
  if (upTo <= state.applied) return;
  preempt(state, ballot, out);
  const snapshot: SavedSnapshot = { upTo, ballot, configs, database: JSON.parse(message.database) };
  const first = state.applied + 1;
  install(state, snapshot);
  const born = isAcceptor(state) ? becomeMember(state, out) : [];
  const records: Saved[] = [snapshotRecord(snapshot), ...born, ...truncateSparseLog(state, upTo)];
  out.push({ type: 'save', records }, { type: 'apply', from: first, to: upTo, by: 'snapshot' });
  note(state, 'installed', { first, last: upTo }, out);
  for (const config of configs) out.push({ type: 'members', slot: config.from, members: nodesOf(config.members) });
  answerAll(state, out);
  onMembersChanged(state, out);
  // Continue catching up on the slots after the snapshot.
  state.queryInFlight = false;
  catchUpTo(state, from, state.catchUpTarget, out);
}

/** Replaces the state machine and the membership with those of a snapshot. */
export function install(state: ServerState, snapshot: SavedSnapshot): void {
  const { upTo, ballot, configs, database } = snapshot;
  assert(upTo >= state.applied, 'a state machine never goes back');
  state.snapshot = snapshot;
  state.applied = upTo;
  state.configs = [...configs];
  state.database = loadDatabase(database);
  if (compareBallots(ballot, state.appliedBallot) > 0) state.appliedBallot = ballot;
  state.highest = Math.max(state.highest, upTo);
  state.catchUpTarget = Math.max(state.catchUpTarget, upTo);
  const { term } = state;
  if (term === null) return;
  for (const slot of [...term.proposals.keys()]) if (slot <= upTo) term.proposals.delete(slot);
  for (const slot of [...term.reported.keys()]) if (slot <= upTo) term.reported.delete(slot);
}

/** Deletes a prefix of the log. Visits only existing entries, since the prefix may reach far past the log's end. */
function truncateSparseLog(state: ServerState, upTo: number): Saved[] {
  const records: Saved[] = [];
  for (const [slot] of pagedEntries(state.votes)) {
    if (slot > upTo) break;
    records.push(logRecord(slot, null));
    deletePaged(state.votes, slot);
  }
  for (const [slot] of pagedEntries(state.chosen)) {
    if (slot > upTo) break;
    deletePaged(state.chosen, slot);
  }
  state.compactedUpTo = upTo;
  return records;
}
