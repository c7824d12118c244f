import type { World } from '../../src/engine/cluster/world/world.ts';
import type { ServerRow } from '../../src/view/model/server-rows.ts';
import { slotsFrom } from '../../src/view/stage/rows/folding.ts';
import { logCell, type LogCell } from '../../src/view/stage/rows/logs.ts';

/** Returns a server's cells from slot `first` on, with none folded. */
export function logCells(world: World, row: ServerRow, first = 1): LogCell[] {
  return slotsFrom(first, Math.max(row.highest, row.shown) + 1 - first).flatMap(
    (slot) => logCell(world, row, slot) ?? [],
  );
}
