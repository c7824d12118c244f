/** Guesses when a server compacts its log. Many programs do not report that, but their saves show it. */
import type { RunEvent } from '#cluster/events/events.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import type { ReportFacts } from '#protocols/program/checks/facts.ts';

/** A record has lost entries if it shrinks by this many characters, and by a third. */
const SHRINK_MIN = 40;

export class Compactions {
  private readonly counts = new Map<NodeId, number>();
  private readonly sizes = new Map<string, number>();
  private readonly reported = new Map<NodeId, number>();

  /** A number that grows with each compaction of the server. */
  of(node: NodeId): number {
    return (this.counts.get(node) ?? 0) + (this.reported.get(node) ?? 0);
  }

  take(events: readonly RunEvent[], servers: ReportFacts['servers']): void {
    for (const [node, { snapshot }] of servers)
      this.reported.set(node, Math.max(snapshot, this.reported.get(node) ?? 0));
    for (const event of events) {
      if (event.type !== 'save') continue;
      for (const { key, value } of event.records) {
        const name = `${event.node} ${key}`;
        const [before, size] = [this.sizes.get(name) ?? 0, (value as string | null)?.length ?? 0];
        this.sizes.set(name, size);
        // The key of an entry contains its index, unlike that of a vote.
        const isEntryDeleted = value === null && /\d/.test(key);
        if (isEntryDeleted || before - size >= Math.max(SHRINK_MIN, before / 3))
          this.counts.set(event.node, (this.counts.get(event.node) ?? 0) + 1);
      }
    }
  }
}
