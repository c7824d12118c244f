/** The disk records that Raft and ZAB have in common. */
import type { Saved, VoteReader } from '#protocols/kit/protocol.ts';
import { readCommand } from '#protocols/log-service/command-json.ts';
import { textOf, type LogCommand } from '#protocols/log-service/command.ts';
import type { Json } from '#util/json.ts';

/** Key of the record that a server writes first on an empty disk, to identify the disk. */
export const DISK_ID = 'born';
export const SNAPSHOT = 'snapshot';
/** Prefix of a log entry's key; the entry's index follows. */
export const LOG = 'log.';

/** Returns the log index that a record writes or deletes, or 0 if the record is not a log entry. */
export function indexOf({ key }: Saved): number {
  return key.startsWith(LOG) ? Number(key.slice(LOG.length)) || 0 : 0;
}

/** Returns the last index that a snapshot covers, or 0 if the record holds none. */
export function snapshotEndOf({ key, value }: Saved): number {
  return key === SNAPSHOT && value !== null ? (value as { readonly upTo: number }).upTo : 0;
}

/** Returns the record that deletes the log entry at `index` from the disk. */
export function deletionRecord(index: number): Saved {
  return { key: LOG + index, value: null };
}

/** Keeps only the last record for each key: an entry that is overwritten need not be deleted first. */
export function lastPerKey(records: readonly Saved[]): Saved[] {
  if (records.length <= 1) return [...records];
  const last = new Map(records.map((record) => [record.key, record]));
  return last.size === records.length ? [...records] : [...last.values()];
}

/** Formats a stored command. Client operations skip validation, because this runs for every saved entry. */
function valueOf(command: Json): string {
  const isOperation = command !== null && 'operation' in (command as object);
  return textOf(
    isOperation ? ({ type: 'operation', ...(command as object) } as LogCommand) : readCommand('log', command),
  );
}

/** The common part of a `VoteReader`: every server votes, and a majority decides each log index. */
export const majorityVotes: Omit<VoteReader<unknown>, 'voteOf'> = {
  slotOf: indexOf,
  valueOf,
  voters: (_, nodes) => nodes,
  quorums: () => ({ type: 'majority' }),
};
