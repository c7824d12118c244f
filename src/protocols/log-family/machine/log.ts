/** Log storage: reading, truncating, compacting and recovering entries. */
import type { Saved } from '#protocols/kit/protocol.ts';
import { deletePaged, getPaged } from '#util/paged.ts';
import { deletionRecord, indexOf } from './records.ts';
import type { LogEntry, LogState } from './state.ts';

/** Maximum number of truncated entries kept for display. */
const TRUNCATED_MAX = 32;

export function entryAt<Entry extends LogEntry>({ log }: LogState<Entry>, index: number): Entry | undefined {
  return getPaged(log, index);
}

/** Removes the entries from index `from` on, and returns the records that delete them from the disk. */
export function dropSuffix(state: LogState, from: number): Saved[] {
  const records: Saved[] = [];
  const dropped = [];
  for (let index = from; index <= state.last; index++) {
    dropped.push({ index, entry: entryAt(state, index)! });
    deletePaged(state.log, index);
    if (index <= state.saved) records.push(deletionRecord(index));
  }
  state.last = Math.min(state.last, from - 1);
  state.saved = Math.min(state.saved, state.last);
  state.truncated = [...state.truncated, ...dropped].slice(-TRUNCATED_MAX);
  return records;
}

/** Removes the entries up to index `upTo`, and returns the records that delete them from the disk. */
export function dropPrefix(state: LogState, upTo: number): Saved[] {
  const records: Saved[] = [];
  for (let index = state.compacted + 1; index <= upTo; index++) {
    deletePaged(state.log, index);
    records.push(deletionRecord(index));
  }
  state.compacted = upTo;
  return records;
}

/** Rebuilds the log after a restart from the stored entries that follow the snapshot, stopping at the first gap. */
export function recoverLog<State extends LogState, Entry>(
  state: State,
  stored: readonly { readonly index: number; readonly entry: Entry }[],
  append: (state: State, entry: Entry) => void,
): void {
  for (const { index, entry } of stored.toSorted((a, b) => a.index - b.index))
    if (index === state.last + 1) append(state, entry);
  state.saved = state.last;
}

/** Returns deletions for the stored entries that the snapshot covers, or that follow a gap left by a torn write. */
export function staleEntryDeletions({ compacted, last }: LogState, stored: readonly Saved[]): Saved[] {
  return stored
    .map(indexOf)
    .filter((index) => index > 0 && (index <= compacted || index > last))
    .map(deletionRecord);
}
