/** Detects when a server overwrites a log entry, and how many servers once held that entry at the same time. */
import type { RunEvent } from '#cluster/events/events.ts';
import { createSaves, savedBy } from '#cluster/disk/saves.ts';
import type { NodeId, Saved, VoteReader } from '#protocols/kit/protocol.ts';

interface HeldEntry {
  readonly holders: Set<NodeId>;
  /** The most servers that have held the entry at once. */
  peak: number;
}

interface Slot {
  readonly entries: Map<string, HeldEntry>;
  /**
   * Each server's latest entry in this slot. It is remembered after the server truncates its log, because the server
   * may save the replacing entry later.
   */
  readonly latest: Map<NodeId, HeldEntry>;
}

export class OverwriteDetector {
  /** The most copies that any overwritten entry had. */
  copies = 0;
  readonly #reader: VoteReader<unknown>;
  readonly #saves = createSaves();
  readonly #slots = new Map<number, Slot>();

  constructor(reader: VoteReader<unknown>) {
    this.#reader = reader;
  }

  take(event: RunEvent): void {
    if (event.type === 'removed' || (event.type === 'start' && event.disk === 'erased'))
      for (const { latest } of this.#slots.values()) latest.get(event.node)?.holders.delete(event.node);
    const records = savedBy(this.#saves, event);
    if (records !== null && 'node' in event) for (const record of records) this.#store(event.node!, record);
  }

  #store(node: NodeId, record: Saved): void {
    const index = this.#reader.slotOf(record);
    if (index === 0) return;
    if (!this.#slots.has(index)) this.#slots.set(index, { entries: new Map(), latest: new Map() });
    const { entries, latest } = this.#slots.get(index)!;
    const before = latest.get(node);
    before?.holders.delete(node);
    const vote = record.value === null ? null : this.#reader.voteOf(record);
    if (vote === null) return;
    const key = JSON.stringify([vote.rank.round, this.#reader.valueOf(vote.command)]);
    const entry = entries.get(key) ?? { holders: new Set<NodeId>(), peak: 0 };
    entry.peak = Math.max(entry.peak, entry.holders.add(node).size);
    entries.set(key, entry);
    latest.set(node, entry);
    if (before !== undefined && before !== entry) this.copies = Math.max(this.copies, before.peak);
  }
}
