import type { World } from '#cluster/world/world.ts';
import type { ServerRow } from '#view/model/server-rows.ts';
import { slotsFrom } from '#view/stage/rows/folding.ts';
import { logCell, type DrawnLogCell } from '#view/stage/rows/logs.ts';

/** Returns a server's cells from slot `first` on, with none folded. */
export function logCells(world: World, row: ServerRow, first = 1): DrawnLogCell[] {
  return slotsFrom(first, Math.max(row.highest, row.shown) + 1 - first).flatMap(
    (slot) => logCell(world, row, slot) ?? [],
  );
}
