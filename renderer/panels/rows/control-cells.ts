/** Finds the controls of a replicated log By hand, for the pointer and the keyboard. */
import type { Face } from '#protocols/kit/face/face.ts';
import { columnAt } from '#view/stage/rows/draw-rows.ts';
import { CONTROL_COLUMNS } from '#view/stage/rows/hand/log-controls.ts';
import type { CellControl } from '#view/stage/rows/hand/offers.ts';
import type { RowsTable } from '#view/stage/rows/table.ts';
import { pressWords } from '../../lib/pointer.ts';
import type { RowsPosition } from './place.ts';

export function controlUnder({ controls, end }: RowsTable, at: number): Omit<RowsPosition, 'row'> | null {
  const control = controls && CONTROL_COLUMNS.findLast((kind) => controls.columns[kind].x <= at);
  return control && at < controls.columns[control].x + controls.columns[control].width ? { slot: end, control } : null;
}

export function controlAt({ controls, rows }: RowsTable, place: RowsPosition | null): CellControl | null {
  const row = rows[place?.row ?? -1];
  if (controls === null || place === null || row === undefined || place.attempt !== undefined) return null;
  return place.control === undefined ? controls.entry(row, place.slot) : controls.rows[place.row]![place.control];
}

/** Returns the place to the left (-1) or right (1), if the move begins or ends among the columns after the entries. */
export function controlBeside({ controls, end }: RowsTable, place: RowsPosition, step: number): RowsPosition | null {
  const { row, slot, attempt, control } = place;
  if (controls === null || (control === undefined && (slot < end || step < 0 || attempt !== undefined))) return null;
  const next = (control === undefined ? -1 : CONTROL_COLUMNS.indexOf(control)) + step;
  const last = CONTROL_COLUMNS.findLastIndex((kind) => controls.columns[kind].width > 0);
  return { row, slot: end, control: CONTROL_COLUMNS[Math.min(next, last)] };
}

export function entryCellText(
  table: RowsTable,
  { row, slot }: RowsPosition,
  { words }: Face,
  slotName: string,
): string {
  const cell = columnAt(table, slot)?.cells[row];
  const where = `${table.controls!.rows[row]!.name}, ${slotName} ${slot}`;
  if (!cell) return `${where}: ${slot <= table.rows[row]!.forgotten ? 'too old to show' : 'empty'}.`;
  const fate = cell.state === 'removed' ? 'removed' : !cell.isOutlined && `known to be ${words.chosen}`;
  return `${where}: ${[cell.label, cell.rank && `${words.rank} ${cell.rank}`, fate].filter(Boolean).join(', ')}.`;
}

/** Returns the sentences about a vote or a button; `null` on the heading. */
export function controlText({ controls }: RowsTable, { row, control }: RowsPosition): string[] | null {
  const own = controls?.rows[row];
  if (own === undefined) return null;
  if (control === 'vote') return [own.answer?.sentence ?? 'No server leads or stands for election.'];
  const selects = own[control!].selects !== undefined;
  return [`${own.name}: ${own.status[0]}.`, ...(selects ? [`${pressWords()}: ask and copy for ${own.name}.`] : [])];
}
