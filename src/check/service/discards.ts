import type { RunEvent } from '#engine/cluster/events/events.ts';
import { durableRecordAt } from '#engine/cluster/world/node-disk.ts';
import type { ChosenWorld, World } from '#engine/cluster/world/world.ts';
import type { AnyProtocol, NodeId, Saved, StoredVote, VoteReader } from '#kit/protocol.ts';
import { sameRank } from '#kit/votes/rank.ts';
import { sameJson } from '#util/json.ts';
import type { DiscardedEntry } from './period.ts';
import type { AddRecord } from './records.ts';

/** Reports the entries that a server of a replicated log gives up for those of another leader. */
export class DiscardWatch {
  readonly #reader: VoteReader<unknown>;
  readonly #add: AddRecord;
  /** The entries that each server holds and that have not been chosen, by slot, in the order of their saves. */
  readonly #held = new Map<NodeId, Map<number, StoredVote>>();

  constructor(protocol: AnyProtocol, add: AddRecord, from?: DiscardWatch) {
    this.#reader = protocol.votes!;
    this.#add = add;
    if (from !== undefined) for (const [node, held] of from.#held) this.#held.set(node, new Map(held));
  }

  take(event: RunEvent, world: World, chosen: readonly ChosenWorld[]): void {
    if (event.type === 'save' || event.type === 'given') this.#onSave(event.node, event.records, world);
    else if (event.type === 'apply') this.#onApply(event.node, event.to, world);
    else if (event.type === 'start') this.#onStart(event.node, world);
    else if (event.type === 'removed') this.#held.delete(event.node);
    for (const { slot } of chosen)
      for (const held of this.#held.values())
        if (held.has(slot) && this.#isChosen(slot, held.get(slot)!, world)) held.delete(slot);
  }

  #onSave(node: NodeId, records: readonly Saved[], world: World): void {
    let held = this.#held.get(node);
    if (held === undefined) this.#held.set(node, (held = new Map()));
    const gone = new Map<number, StoredVote>();
    for (const record of records) {
      const slot = this.#reader.slotOf(record);
      if (slot === 0) continue;
      const vote = this.#voteOf(record);
      const before = gone.get(slot) ?? held.get(slot) ?? (vote && this.#chosenOnDisk(node, slot, world));
      if (before && !this.#isSame(before, vote)) gone.set(slot, before);
      else gone.delete(slot);
      held.delete(slot);
      if (vote !== null && !this.#isChosen(slot, vote, world)) held.set(slot, vote);
    }
    this.#report(node, gone, world);
  }

  /** Where slots are decided one by one, a server can learn the chosen value without saving it over its vote. */
  #onApply(node: NodeId, upTo: number, world: World): void {
    const held = this.#held.get(node);
    if (this.#reader.log !== undefined || !held?.size) return;
    const gone = new Map([...held].filter(([slot]) => slot <= upTo && isDecided(slot, world)));
    for (const slot of gone.keys()) held.delete(slot);
    this.#report(node, gone, world);
  }

  /** A crash can lose the latest saves, and an erased disk all of them. */
  #onStart(node: NodeId, world: World): void {
    const held = this.#held.get(node);
    const { storage } = world.nodes.get(node)!;
    for (const [slot, vote] of [...(held ?? [])].reverse()) {
      if (this.#isSame(vote, this.#voteOf(durableRecordAt(storage, this.#reader.slotOf, slot)))) return;
      held!.delete(slot);
    }
  }

  /** Only a faulty protocol replaces a chosen entry. The disk's `slots` lag behind by the save that is being read. */
  #chosenOnDisk(node: NodeId, slot: number, world: World): StoredVote | null {
    const vote = this.#voteOf(world.nodes.get(node)!.storage.slots.get(slot));
    return vote !== null && world.chosen.has(slot) && this.#isChosen(slot, vote, world) ? vote : null;
  }

  #report(node: NodeId, gone: ReadonlyMap<number, StoredVote>, world: World): void {
    if (gone.size === 0) return;
    const entries = [...gone].map(([slot, vote]): DiscardedEntry => {
      const wasChosen = world.chosen.has(slot) && this.#isChosen(slot, vote, world, false);
      return { slot, value: this.#reader.valueOf(vote.command), wasChosen };
    });
    this.#add({ type: 'discarded', node, entries: entries.sort((a, b) => a.slot - b.slot) });
  }

  #voteOf(record: Saved | undefined): StoredVote | null {
    return record === undefined || record.value === null ? null : this.#reader.voteOf(record);
  }

  /** An entry of a log belongs to the leader that created it. A value in a slot stays the same from rank to rank. */
  #isSame(one: StoredVote, other: StoredVote | null): boolean {
    if (other === null || !sameJson(one.command, other.command)) return false;
    return this.#reader.log === undefined || sameRank(one.rank, other.rank);
  }

  /** @param ifForgotten the answer for a slot that was decided too long ago to tell; its entry comes from a leader */
  #isChosen(slot: number, vote: StoredVote, world: World, ifForgotten = true): boolean {
    if (!isDecided(slot, world)) return false;
    if (this.#reader.log === undefined) {
      const chosen = world.chosen.get(slot);
      return chosen === undefined ? ifForgotten : chosen.value === this.#reader.valueOf(vote.command);
    }
    const decided = world.votes?.log?.slots.get(slot)?.filter((entry) => entry.decided) ?? [];
    return decided.length === 0 ? ifForgotten : decided.some(({ rank }) => sameRank(rank, vote.rank));
  }
}

function isDecided(slot: number, { chosen, forgottenUpTo }: World): boolean {
  return slot <= forgottenUpTo || chosen.has(slot);
}
