/** The log on a server's disk. Every step asks for it, so what has not changed is not read again. */
import type { LogCell } from '#protocols/kit/log-steps.ts';
import type { Saved, VoteReader } from '#protocols/kit/protocol.ts';
import { durableRecordsOf, readableRecordsOf, type NodeDisk } from '../node-disk.ts';
import type { NodeWorld } from '../world-types.ts';

const SNAPSHOT_KEY = 'snapshot';

interface SavedLog extends Pick<NodeWorld, 'up' | 'applied'> {
  /** The records without a slot. */
  readonly others: readonly Saved[];
  readonly snapshot: number;
  /** Ascending by slot. */
  readonly cells: readonly LogCell[];
}

/** A disk's last save stands for its whole state, unless it lies. */
const logs = new WeakMap<NodeDisk['last'], SavedLog>();
const cellsByRecord = new WeakMap<Saved, LogCell>();

export function savedLogOf(votes: VoteReader<unknown>, { up, applied, storage }: NodeWorld): SavedLog {
  const isHonest = storage.cache.size === 0;
  const known = logs.get(storage.last);
  if (isHonest && known?.up === up && known.applied === applied) return known;
  const records = (up ? readableRecordsOf : durableRecordsOf)(storage, votes.slotOf);
  const snapshot = (records.find(({ key }) => key === SNAPSHOT_KEY)?.value as { upTo?: number } | undefined)?.upTo ?? 0;
  const [cells, others]: [LogCell[], Saved[]] = [[], []];
  for (const record of records) {
    const cell = cellOf(votes, record, Math.max(applied, snapshot));
    if (cell === null) others.push(record);
    else cells.push(cell);
  }
  const log = { up, applied, others, snapshot, cells: cells.sort((a, b) => a.slot - b.slot) };
  if (isHonest) logs.set(storage.last, log);
  return log;
}

function cellOf(votes: VoteReader<unknown>, record: Saved, commit: number): LogCell | null {
  const known = cellsByRecord.get(record);
  const slot = known?.slot ?? votes.slotOf(record);
  const isCommitted = slot <= commit;
  if (known?.isCommitted === isCommitted) return known;
  const vote = slot > 0 && votes.voteOf(record);
  if (!vote) return null;
  const counter = vote.counter !== undefined && { counter: vote.counter };
  const value = known?.value ?? votes.valueOf(vote.command);
  const cell = { slot, rank: vote.rank, value, isCommitted, isSaved: true, ...counter };
  cellsByRecord.set(record, cell);
  return cell;
}
