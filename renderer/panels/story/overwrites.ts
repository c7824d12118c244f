/** Detects overwritten log entries from a node's `save` events. */
import type { RunEvent } from '#engine/cluster/events/events.ts';
import type { AnyProtocol, Json, NodeId } from '#kit/protocol.ts';
import { type Rank, sameRank } from '#kit/votes/rank.ts';

const KEPT_MAX = 1000;

interface TrackedEntry {
  readonly slot: number;
  readonly rank: Rank;
  readonly command: Json;
}

export class OverwriteTracker {
  private readonly reader: AnyProtocol['votes'];
  private readonly logs = new Map<NodeId, Map<number, TrackedEntry>>();

  constructor(protocol: Pick<AnyProtocol, 'votes'>) {
    this.reader = protocol.votes;
  }

  forget(node: NodeId): void {
    this.logs.delete(node);
  }

  onSave({ node, records }: Extract<RunEvent, { type: 'save' }>): readonly TrackedEntry[] {
    const { reader } = this;
    if (reader === undefined) return [];
    let log = this.logs.get(node);
    if (log === undefined) this.logs.set(node, (log = new Map()));
    const had: TrackedEntry[] = [];
    let first = Infinity;
    for (const record of records) {
      const slot = reader.slotOf(record);
      if (slot === 0) continue;
      const before = log.get(slot);
      const vote = record.value === null ? null : reader.voteOf(record);
      if (before !== undefined) had.push(before);
      if (before !== undefined && vote !== null && !sameRank(before.rank, vote.rank)) first = Math.min(first, slot);
      log.delete(slot);
      if (vote !== null) log.set(slot, { slot, rank: vote.rank, command: vote.command });
      if (log.size > KEPT_MAX) log.delete(log.keys().next().value!);
    }
    // Entries deleted below the first conflict were compacted into a snapshot, not overwritten.
    return had.filter(({ slot }) => slot >= first).sort((a, b) => a.slot - b.slot);
  }
}
