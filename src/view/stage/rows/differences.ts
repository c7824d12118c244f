/** Finds the slots at which the servers' rows begin to differ. The cost is independent of the logs' length. */
import type { World } from '#cluster/world/world.ts';
import { learns } from '#protocols/kit/face/face.ts';
import { faceIn } from '../../model/cluster.ts';
import { chosenEntry } from '../../model/entries.ts';
import type { ServerRow } from '../../model/server-rows.ts';
import { learnedBy } from '../../model/holdings.ts';
import { rolesOf } from '../../model/voters.ts';
import { hasLog } from './cells.ts';

/** Returns the first slot in which a log's entry differs from another log's, or from the chosen one; else `null`. */
export function divergence(world: World, rows: readonly ServerRow[]): number | null {
  const face = faceIn(world);
  // Where a new leader proposes the same value again in its own rank, only the values count.
  const keepsRanks = face.entries !== undefined || face.isOpaque === true;
  const [values, rounds] = [new Map<number, string>(), new Map<number, number>()];
  let first = Infinity;
  for (const row of rows) {
    for (const [slot, view] of row.slots) {
      if (slot >= first) break;
      const held = face.held(view);
      const value = view.chosen?.value ?? held?.value;
      if (value === undefined) continue;
      const round = keepsRanks ? (held?.rank?.round ?? 0) : 0;
      if (!values.has(slot)) {
        // A server that has applied the slot may no longer have it in its view.
        const isApplied = rows.some(({ applied, slots }) => applied >= slot && !slots.has(slot));
        values.set(slot, (isApplied && world.chosen.get(slot)?.value) || value);
        rounds.set(slot, (isApplied && chosenEntry(world, slot)?.round) || round);
      }
      if (values.get(slot) !== value || rounds.get(slot) !== round) first = slot;
    }
  }
  return first === Infinity ? null : first;
}

/** Returns the first slot that a server lacks, or has not learned. */
export function firstMissing(world: World, row: ServerRow): number {
  const face = faceIn(world);
  const views = [...row.slots.values()];
  if (hasLog(world)) {
    // Without the world's records, an entry that the server has not applied may or may not be the chosen one.
    if (row.applied < world.forgottenUpTo && row.up) return row.applied + 1;
    return views.find((view) => view.chosen === null && face.held(view) === null)?.slot ?? row.highest + 1;
  }
  if (!row.up || !learns(face, rolesOf(world, row.node))) return row.highest + 1;
  let first = views.find(({ chosen }) => chosen === null)?.slot ?? row.highest + 1;
  const node = world.nodes.get(row.node)!;
  for (const slot of world.chosen.keys()) if (slot < first && learnedBy(world, node, slot) === null) first = slot;
  return first;
}
