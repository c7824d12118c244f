/** The contents of one column of the rows: its heading, and a cell for each server. */
import { chosenValues, isDecided } from '#cluster/world/credits.ts';
import type { World } from '#cluster/world/world.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { valueInk } from '#view/picture/inks.ts';
import { namesColour } from '#view/picture/value-palette.ts';
import { faceIn } from '../../model/cluster.ts';
import { logExtent, type ServerRow } from '../../model/server-rows.ts';
import { rolesOf } from '../../model/voters.ts';
import { isAborted } from '../../model/words.ts';
import { answerLabel, labelOf } from './labels.ts';
import { logCell, type DrawnLogCell } from './logs.ts';
import { NEUTRAL, type RankColour, type RankColours } from './rank-colour.ts';

export interface Cell extends RankColour {
  /** `stored` stands for both `chosen` and `held` while verdicts are withheld. */
  readonly state: DrawnLogCell['state'] | 'stored' | 'promised' | 'learned' | 'folded';
  /** Not yet: a promise without a vote, or an entry that the server does not know to be chosen. */
  readonly isDashed: boolean;
  readonly rank: string;
  readonly label: string;
  /** The words before and after the label that make it a phrase, such as `accepted kiwi in 1.1`. Longest first. */
  readonly phrases?: readonly (readonly [string, string])[];
  /** The hue of the entry that this one has overwritten. */
  readonly replaced?: string;
  /** An underline in the colour of its leader or verdict, if `hue` is that of its value. */
  readonly stripe?: string | undefined;
}

export interface ColumnContents {
  readonly verdict: 'chosen' | 'conflict' | 'open' | 'withheld';
  /** The heading's colour, if the verdict is `chosen`. */
  readonly hue: string;
  /** The chosen value, or both values of a conflict. */
  readonly values: readonly string[];
  /** The colour of the chosen value, within the heading. */
  readonly valueHue?: string | undefined;
  /** Whether a server has learned a value although none is chosen, as when votes are not saved. */
  readonly isOnlyLearned?: boolean | undefined;
  readonly cells: readonly (Cell | null)[];
}

export interface CellSource {
  readonly world: World;
  readonly rows: readonly ServerRow[];
  readonly colourOf: RankColours;
  readonly withholds: boolean;
}

const hueOf = (world: World, value: string): string => (isAborted(faceIn(world), value) ? '--warn' : '--chosen');

/** In a log, the hue tells the terms apart. So a value shows its colour only if it names one, or has a rival. */
function valueHueOf(world: World, slot: number, value: string): string | undefined {
  const rivals = world.attempts?.slots.get(slot)?.values.length ?? 0;
  const isShown = namesColour(value) || (value !== '' && rivals > (hasLog(world) ? 1 : 0));
  return isShown ? valueInk(world, { slot, value }) : undefined;
}

/** The colour of decided slots: grey if they may hold both commits and aborts. */
function decidedHue(world: World, from: number, to: number): string {
  if (faceIn(world).outcome === undefined) return '--chosen';
  const decided = [...world.chosen.values()].filter(({ slot }) => from <= slot && slot <= to);
  const hues = [...new Set(decided.map(({ value }) => hueOf(world, value)))];
  return hues.length === 1 && decided.length > to - from ? hues[0]! : '--text-2';
}

/** Whether the slots form a log, rather than being decided independently. */
export function hasLog(world: World): boolean {
  return protocolNamed(world.protocol).leaders;
}

/** @param isUnfolded whether the slot's promises and votes have columns of their own */
export function slotContents(source: CellSource, slot: number, isUnfolded = false): ColumnContents {
  const { world, rows, withholds } = source;
  const chosen = withholds ? undefined : world.chosen.get(slot);
  const values = chosen?.conflict ? [chosen.value, chosen.conflict.value] : chosen ? chosenValues(chosen) : [];
  const cells = hasLog(world)
    ? entryCells(source, slot)
    : rows
        .map((row) => instanceCell(source, row, slot, values))
        .map((cell) => (isUnfolded && cell?.state !== 'learned' ? null : cell));
  return {
    verdict: values.length > 1 ? 'conflict' : verdictOn(source, slot, slot),
    hue: decidedHue(world, slot, slot),
    values,
    valueHue:
      values.length === 1 && faceIn(world).outcome === undefined ? valueHueOf(world, slot, values[0]!) : undefined,
    isOnlyLearned:
      values.length === 0 && faceIn(world).outcome === undefined && cells.some((cell) => cell?.state === 'learned'),
    cells,
  };
}

/** Summarises the slots `from` to `to`. The cost is bounded by the world's records, not by the number of slots. */
export function foldContents(source: CellSource, from: number, to: number): ColumnContents {
  const { world, rows, colourOf } = source;
  const hue = decidedHue(world, from, to);
  const cells = rows.map((row): Cell | null => {
    const last = Math.min(to, row.highest);
    if (last < from || to <= row.snapshot) return null;
    const fold = { state: 'folded', rank: '', label: last < to ? `… ${last}` : '…' } as const;
    if (!hasLog(world)) {
      const has = (slot: number): boolean =>
        slot >= from && slot <= to && (row.slots.has(slot) || learnedBy(world, row, slot) !== undefined);
      if (from > world.forgottenUpTo && ![...row.slots.keys(), ...world.chosen.keys()].some(has)) return null;
      let slot = Math.max(from, world.forgottenUpTo + 1);
      while (slot <= last && learnedBy(world, row, slot) !== undefined) slot++;
      return { ...fold, ...(slot > last && last > world.forgottenUpTo ? { hue } : NEUTRAL), isDashed: false };
    }
    const [a, b] = [from, last].map((slot) => logCell(world, row, slot)?.rank);
    const isOneRank = a && b && a.round === b.round && a.node === b.node;
    const isMixed = from <= row.applied && row.applied < last;
    return { ...fold, ...colourOf(isOneRank && !isMixed ? a : null), isDashed: from > row.applied };
  });
  return { verdict: verdictOn(source, from, to), hue, values: [], cells };
}

function verdictOn({ world, rows, withholds }: CellSource, from: number, to: number): ColumnContents['verdict'] {
  if (withholds) return 'withheld';
  // Slots without a record are chosen if they were evicted, or reached the servers in a snapshot.
  const settled = Math.max(world.forgottenUpTo, logExtent(rows).applied);
  let open = Math.max(0, to - Math.max(from - 1, settled));
  for (const chosen of from === to ? [world.chosen.get(from)] : world.chosen.values()) {
    if (chosen === undefined || chosen.slot < from || chosen.slot > to) continue;
    if (chosen.conflict !== null) return 'conflict';
    if (!isDecided(chosen)) return 'open';
    if (chosen.slot > settled) open--;
  }
  return open === 0 ? 'chosen' : 'open';
}

function entryCells({ world, rows, colourOf, withholds }: CellSource, slot: number): (Cell | null)[] {
  const face = faceIn(world);
  const entries = rows.map((row) => logCell(world, row, slot));
  const values = [...new Set(entries.flatMap((entry) => entry?.value || []))];
  const labels = new Map(values.map((value) => [value, labelOf(face, value, values)]));
  const answers = new Map(values.map((value) => [value, answerLabel(world, value)]));
  return entries.map((entry, i) => {
    if (entry === null) return null;
    const { state, rank, value, replaced } = entry;
    const isApplied = slot <= rows[i]!.applied;
    const ofRank = colourOf(state === 'removed' ? null : rank);
    const hue = state === 'removed' ? undefined : valueHueOf(world, slot, value);
    return {
      ...(hue === undefined ? ofRank : { hue, stripe: ofRank.hue }),
      state: withholds && (state === 'chosen' || state === 'held') ? 'stored' : state,
      isDashed: !isApplied && !rows[i]!.slots.get(slot)?.chosen,
      rank: rank === null ? '' : face.rank(rank).text,
      label: state === 'hole' ? 'missed' : (isApplied && answers.get(value)) || (labels.get(value) ?? ''),
      ...(replaced && { replaced: colourOf(replaced).hue }),
    };
  });
}

/** Returns the value that a server has learned in a slot that is decided on its own. */
export function learnedBy(world: World, { node, slots }: ServerRow, slot: number): string | undefined {
  if (slots.has(slot)) return slots.get(slot)!.chosen?.value;
  const chosen = world.chosen.get(slot);
  if (!chosen?.knownTo.has(node)) return undefined;
  return chosen.mistaken?.includes(node) ? chosen.conflict?.value : chosen.value;
}

/** @param heading the values in the column's heading, which a cell need not repeat */
function instanceCell(source: CellSource, row: ServerRow, slot: number, heading: readonly string[]): Cell | null {
  const { world } = source;
  const face = faceIn(world);
  const learned = learnedBy(world, row, slot);
  if (learned !== undefined) {
    const { value, fate } = face.outcome?.(learned) ?? { value: learned, fate: 'learned' };
    const cell = { hue: hueOf(world, learned), state: 'learned', isDashed: false, rank: '' } as const;
    if (heading.length === 1 && heading[0] === learned) return { ...cell, label: fate };
    const hue = source.withholds || learned === heading[0] ? cell.hue : '--danger';
    const own = face.outcome === undefined ? valueHueOf(world, slot, learned) : undefined;
    return { ...cell, hue: own ?? hue, stripe: own && hue, label: value, phrases: [[`${fate} `, '']] };
  }
  const view = row.slots.get(slot);
  if (view === undefined) return null;
  const held = face.held(view);
  const said = face.slotRows?.(rolesOf(world, row.node), view)[0];
  const promise = said?.rank?.text ?? '';
  if (held === null) {
    if (said === undefined || promise + said.text === '') return null;
    const hue = said.rank === null ? NEUTRAL.hue : `--node-${said.rank.node}`;
    const phrases = [[`${said.what} `, promise]] as const;
    return { hue, state: 'promised', isDashed: true, rank: promise, label: said.text, phrases };
  }
  const rank = held.rank === null ? '' : face.rank(held.rank).text;
  const after = (rank && ` in ${rank}`) + (promise === rank || promise === '' ? '' : `, ${said!.what} ${promise}`);
  const phrases = [`${face.words.held} `, ''].map((before) => [before, after] as const);
  const state = source.withholds ? 'stored' : 'held';
  const hue = valueInk(world, { slot, value: held.value });
  return { hue, state, isDashed: held.rank === null, rank, label: held.value, phrases };
}
