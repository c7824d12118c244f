/** Picks the rows of a table of logs: one for each slot, or fewer if the logs are long. */
import { cellAt, cellFrom } from '#cluster/world/by-hand/server-logs.ts';
import type { LogCell, ServerLog } from '#protocols/kit/log-steps.ts';
import { sameRank } from '#protocols/kit/votes/rank.ts';

const ROWS_MAX = 12;
/** How many rows of each kind survive folding: the last, the changed, and those at which logs part. */
const KEPT = 3;

/** `earlier` is before the entries that a step records, and `end` is after the last one. */
export type LogTableCell = LogCell | 'snapshot' | 'earlier' | 'gap' | 'end';

export interface LogTableRow {
  readonly first: number;
  readonly last: number;
  /** What each server has in the first slot. The other slots differ only in their values. `null` if left out. */
  readonly held: readonly LogTableCell[] | null;
}

function heldAt(log: ServerLog, slot: number, hasGaps: boolean): LogTableCell {
  const { snapshot, commit } = log;
  const next = cellFrom(log, slot);
  if (next?.slot === slot) return next;
  if (slot <= snapshot) return 'snapshot';
  if (next === undefined) return 'end';
  return hasGaps && slot > commit ? 'gap' : 'earlier';
}

function isAlike(a: LogTableCell, b: LogTableCell): boolean {
  if (typeof a === 'string' || typeof b === 'string') return a === b;
  return a.isCommitted === b.isCommitted && a.isSaved === b.isSaved && sameRank(a.rank, b.rank);
}

function isSame(a: LogTableCell, b: LogTableCell): boolean {
  if (a === b || typeof a === 'string' || typeof b === 'string') return a === b;
  return isAlike(a, b) && a.value === b.value && a.counter === b.counter;
}

/**
 * Returns the slots at which a row can end, ascending. Inside a stretch of alike entries, which would be merged anyway,
 * it leaves out all but the first and the last ones.
 */
function rowEnds(servers: readonly ServerLog[]): number[] {
  const ends = new Set<number>();
  for (const { entries, snapshot, commit } of servers) {
    ends.add(snapshot);
    for (let at = 0; at < entries.length; at++) {
      const cell = entries[at]!;
      const above = entries[at - 1];
      if (above?.slot === cell.slot - 1 && at < entries.length - ROWS_MAX && isAlike(above, cell)) continue;
      ends
        .add(above?.slot ?? 0)
        .add(cell.slot - 1)
        .add(cell.slot);
    }
    if (hasCell(servers, commit) || hasCell(servers, commit + 1)) ends.add(commit);
  }
  // A row shows what is in its first slot.
  for (const end of [...ends]) if (hasCell(servers, end + 1)) ends.add(end + 1);
  return [...ends].filter((slot) => slot > 0).sort((a, b) => a - b);
}

const hasCell = (servers: readonly ServerLog[], slot: number) => servers.some((log) => cellAt(log, slot) !== undefined);

function merged(
  rows: readonly LogTableRow[],
  joins: (above: LogTableRow, row: LogTableRow, at: number) => boolean,
): LogTableRow[] {
  const result: LogTableRow[] = [];
  for (const [at, row] of rows.entries())
    result.push(at > 0 && joins(rows[at - 1]!, row, at) ? { ...result.pop()!, last: row.last } : row);
  return result;
}

/** @param before the logs before the step, whose changes are the last to be left out */
export function logRows(servers: readonly ServerLog[], before: readonly ServerLog[], hasGaps: boolean): LogTableRow[] {
  const ends = rowEnds(servers);
  const heldIn = (logs: readonly ServerLog[], slot: number) => logs.map((log) => heldAt(log, slot, hasGaps));
  const all = ends.map((last, at): LogTableRow => ({
    first: (ends[at - 1] ?? 0) + 1,
    last,
    held: heldIn(servers, last),
  }));
  if (all.length <= ROWS_MAX) return all;
  const rows = merged(
    all,
    (above, row, at) =>
      at < all.length - KEPT && above.held!.every((held, column) => isAlike(held, row.held![column]!)),
  );
  if (rows.length <= ROWS_MAX) return rows;
  const hasChanged = (slot: number): boolean =>
    servers.length !== before.length ||
    servers.some((log, at) => !isSame(heldAt(log, slot, hasGaps), heldAt(before[at]!, slot, hasGaps)));
  const changed = rows.filter(({ last }) => hasChanged(last));
  const agreement = ({ held }: LogTableRow) =>
    held!.map((one) => held!.findIndex((other) => isSame(one, other))).join();
  const agreements = rows.map(agreement);
  const forks = rows.filter((_, at) => agreements[at] !== agreements[at - 1]);
  const kept = new Set([...forks.slice(0, KEPT), ...changed.slice(0, KEPT), ...rows.slice(-KEPT)]);
  return merged(
    rows.map((row) => (kept.has(row) ? row : { ...row, held: null })),
    (above, row) => above.held === null && row.held === null,
  );
}
