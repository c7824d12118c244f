/** Finds the cells of the *Ballots* table, for the pointer and the keyboard, and says what each one means. */
import type { World } from '#cluster/world/world.ts';
import { pluralOf } from '#util/plural.ts';
import type { AttemptFacts } from '#view/model/attempts.ts';
import { readable } from '#view/model/words.ts';
import { hasWords, type AttemptColumn } from '#view/stage/rows/attempts/block.ts';
import { allowedOffers, cellOffers, type CellOffers } from '#view/stage/rows/attempts/controls.ts';
import { attemptSentence, cellSentence, phasesOf } from '#view/stage/rows/attempts/words.ts';
import type { RowsTable } from '#view/stage/rows/table.ts';
import { controlAt } from './control-cells.ts';
import { clickWord } from '../../lib/pointer.ts';
import type { RowsPosition } from './place.ts';

export function attemptUnder({ unfolded }: RowsTable, at: number): Omit<RowsPosition, 'row'> | null {
  for (const { slot, attempts, columns } of unfolded) {
    const column = columns.find(({ x, width }) => x <= at && at < x + width);
    if (column !== undefined)
      return { slot, attempt: { id: attempts.at(column.to - 1)!.id, phase: at < column.x + column.split ? 1 : 2 } };
  }
  return null;
}

export function attemptAtPlace(
  table: RowsTable,
  place: RowsPosition | null,
): { column: AttemptColumn; facts: AttemptFacts } | null {
  const unfolded = table.unfolded.find(({ slot }) => slot === place?.slot);
  if (unfolded === undefined || place?.attempt === undefined) return null;
  const index = unfolded.attempts.indexOf(place.attempt.id);
  return index < 0
    ? null
    : { column: unfolded.columns.find(({ to }) => index < to)!, facts: unfolded.attempts.at(index)! };
}

/** Returns the place one cell to the left (-1) or right (1). Hidden attempts count, so that every cell is reached. */
export function placeBeside(
  { unfolded, end }: RowsTable,
  { row, slot, attempt }: RowsPosition,
  step: number,
): RowsPosition {
  const attemptsIn = (one: number) => unfolded.find((other) => other.slot === one)?.attempts;
  // A slot has a stop for each phase of each attempt, and a last one for its own column.
  const phases = unfolded[0] === undefined ? [] : phasesOf(unfolded[0].wording);
  const each = phases.length;
  const stopAt = (one: number, stop: number): RowsPosition['attempt'] => {
    const facts = attemptsIn(one)?.at(Math.floor(stop / each));
    return facts && { id: facts.id, phase: phases[stop % each]! };
  };
  const last = each * (attemptsIn(slot)?.length ?? 0);
  const stop = attempt ? each * (attemptsIn(slot)?.indexOf(attempt.id) ?? -1) + phases.indexOf(attempt.phase) : last;
  const next = Math.max(-1, stop) + step;
  if (next >= 0 && next <= last) return { row, slot, attempt: stopAt(slot, next) };
  if (slot + step < 1 || slot + step > end) return { row, slot, attempt };
  return { row, slot: slot + step, attempt: step > 0 ? stopAt(slot + 1, 0) : undefined };
}

/** Returns the sentences about the attempt at a place, and about the cell; `null` if there is no attempt. */
export function attemptText(table: RowsTable, place: RowsPosition, slotName: string): string[] | null {
  const found = attemptAtPlace(table, place);
  if (found === null) return null;
  const { attempts, wording } = table.unfolded.find(({ slot }) => slot === place.slot)!;
  const { face } = wording;
  const { from, to, detail } = found.column;
  if (detail === 'hidden' && to - from > 1) {
    const [first, last] = [from, to - 1].map((index) => face.rank(attempts.at(index)!.rank).text);
    return [`${to - from} ${pluralOf(face.words.rank)}, from ${first} to ${last}. ${clickWord()} to see them.`];
  }
  const whole = { ...wording, shown: (value: string) => `"${table.isLog ? readable(face, value) : value}"` };
  const voter = table.rows[place.row]?.node;
  const about = attemptSentence(whole, found.facts, `${slotName} ${place.slot}`);
  if (voter === undefined) return [about];
  return [cellSentence(whole, { facts: found.facts, phase: place.attempt!.phase, voter }), about];
}

/** Returns the steps that the cell at a place offers By hand. A cell without words offers none. */
export function offersAt(world: World, table: RowsTable, place: RowsPosition | null): CellOffers {
  const control = controlAt(table, place);
  if (control !== null) return control;
  const found = attemptAtPlace(table, place);
  const voter = table.rows[place?.row ?? -1]?.node;
  if (found === null || voter === undefined || !hasWords(found.column)) return { click: null, menu: [] };
  const offers = cellOffers(world, place!.slot, { facts: found.facts, phase: place!.attempt!.phase, voter });
  return allowedOffers(offers, table.allows);
}
