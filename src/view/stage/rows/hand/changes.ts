/** What the shown step has done to the logs. */
import type { World } from '#cluster/world/world.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { sameRank, type Rank } from '#protocols/kit/votes/rank.ts';
import { cellAt, changedCells } from '#cluster/world/by-hand/server-logs.ts';

export interface EntryChange {
  readonly node: NodeId;
  readonly slot: number;
  readonly kind: 'appended' | 'overwritten' | 'removed' | 'committed';
  /** The rank of the entry that was there before. */
  readonly was: Rank | undefined;
}

export function changesOfStep({ steps, closedStep }: World): EntryChange[] {
  const last = steps.at(-1);
  // A refused step is a single event, and leaves the record of the step before it.
  if (closedStep === null || last?.end == null || last.end === last.seq + 1) return [];
  return last.servers.flatMap((log) => {
    const { node, entries, snapshot } = log;
    const before = closedStep.servers.find((server) => server.node === node);
    const written = changedCells(log, before).flatMap(({ slot, rank, value, isCommitted }): EntryChange[] => {
      const old = cellAt(before, slot);
      const change = { node, slot, was: old?.rank };
      if (old === undefined) return [{ ...change, kind: 'appended' }];
      if (!sameRank(old.rank, rank) || old.value !== value) return [{ ...change, kind: 'overwritten' }];
      return isCommitted && !old.isCommitted ? [{ ...change, kind: 'committed' }] : [];
    });
    const removed = (before?.entries ?? []).filter(({ slot }) => slot > Math.max(snapshot, entries.at(-1)?.slot ?? 0));
    return [...written, ...removed.map(({ slot, rank }): EntryChange => ({ node, slot, kind: 'removed', was: rank }))];
  });
}
