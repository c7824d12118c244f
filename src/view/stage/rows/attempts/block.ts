/** Lays out an unfolded slot of the *Ballots* table: a column per ballot, as detailed as the room allows, in px. */
import { onePhaseOf } from '#cluster/world/one-phase.ts';
import type { World } from '#cluster/world/world.ts';
import { AttemptList } from '#view/model/attempt-list.ts';
import type { AttemptFacts } from '#view/model/attempts.ts';
import { faceIn } from '#view/model/cluster.ts';
import { ATTEMPTS_MAX } from '#cluster/world/attempt-log.ts';
import { abridger, emsOf, labelOf } from '../labels.ts';
import { TICK_WIDTH } from '../placed-rows.ts';
import { isControl } from './controls.ts';
import { cellTexts, headingTexts, isForced, phaseText, signText, type Wording } from './words.ts';

/** From least to most. Neighbours that are `hidden` share one column. */
export const DETAILS = ['hidden', 'signs', 'short', 'full'] as const;
export type Detail = (typeof DETAILS)[number];

export const TEXT_SIZE = 12;
export const CELL_PADDING = 8;
/** The gap before a column with words has room for the head of a thread. */
export const THREAD_GAP = 12;
const GAP = 3;
/** The width of the narrowest column. */
export const SIGNS_MIN = 30;
const VALUE_EMS_MAX = 7.5;
const BRIEF_EMS_MAX = 4;

export interface AttemptColumn {
  /** Its attempts have the indices `from` to `to - 1`. It has only one, unless it is `hidden`. */
  readonly from: number;
  readonly to: number;
  readonly detail: Detail;
  readonly x: number;
  readonly width: number;
  /** The width of phase 1, or 0 if the protocol has none. Phase 2 has the rest. */
  readonly split: number;
  /** Whether an arrow leads to it from the vote that forced its value. */
  readonly hasThread: boolean;
}

export const hasWords = ({ detail }: Pick<AttemptColumn, 'detail'>): boolean => detail === 'short' || detail === 'full';

export const cellTextWidth = (text: string): number => Math.ceil(TEXT_SIZE * emsOf(text));

export class AttemptBlock {
  readonly slot: number;
  readonly attempts: AttemptList;
  /** Attempts that the world has no record of any more. */
  readonly evicted: number;
  /** Its values are shortened, but stay distinct from each other. */
  readonly wording: Wording;
  /** Shortens a value for the line above dots and rings. */
  readonly brief: Wording['shown'];
  /** By index. An attempt that has no entry is hidden, as all but a few of a long trace are. */
  readonly #details = new Map<number, Detail>();
  readonly #widths = new Map<string, readonly [number, number]>();
  readonly #pinned: number;
  readonly #isByHand: boolean;
  /** The most important attempt whose value was forced. It has its arrow even without words. */
  readonly #forced: number | undefined;

  /** @param pinned the ID of an attempt that the user points at */
  constructor(world: World, slot: number, withholds: boolean, pinned?: number, isNarrow = false) {
    const face = faceIn(world);
    this.slot = slot;
    this.attempts = new AttemptList(world, slot, { withholds, withElections: true });
    this.#pinned = pinned === undefined ? -1 : this.attempts.indexOf(pinned);
    this.#isByHand = isControl(world);
    this.evicted = world.attempts?.slots.get(slot)?.evicted ?? 0;
    const important = [...this.byImportance(ATTEMPTS_MAX)];
    this.#forced = important.find((i) => isForced(this.attempts.at(i)!));
    const values = [...new Set(important.flatMap((i) => valuesOf(this.attempts.at(i)!)))];
    const label = (value: string): string => (face.phases!.isShared ? labelOf(face, value, values) : value);
    const abridge = abridger(values.map(label));
    const shown = (value: string): string => abridge(label(value), VALUE_EMS_MAX);
    const lacksPhase1 = onePhaseOf(world) !== undefined;
    this.wording = { face, shown, isByHand: this.#isByHand, isUnnumbered: isNarrow || lacksPhase1, lacksPhase1 };
    this.brief = (value) => abridge(label(value), BRIEF_EMS_MAX);
  }

  /** Yields the indices of up to `count` attempts, in the order in which they deserve room. */
  *byImportance(count = Infinity): Generator<number> {
    const seen = new Set<number>();
    for (const index of this.#pinned < 0 ? this.#byRole() : this.#aroundPinned()) {
      if (index < 0 || index >= this.attempts.length || seen.has(index)) continue;
      yield index;
      if (seen.add(index).size >= Math.min(count, this.attempts.length)) return;
    }
  }

  *#aroundPinned(): Generator<number> {
    for (let away = 0; away < this.attempts.length; away++) yield* [this.#pinned + away, this.#pinned - away];
  }

  /** First come the attempts that chose, the newest, and the votes that forced these; then those with a vote. */
  *#byRole(): Generator<number> {
    const { attempts } = this;
    const newest = attempts.length - 1;
    const sourceOf = (index: number): number => {
      const bound = attempts.at(index)?.bound;
      return (bound && attempts.inRank(bound.rank).find((i) => attempts.at(i)!.value === bound.value)) ?? -1;
    };
    // By hand, the user works on the attempt that began last.
    if (this.#isByHand) yield attempts.latest();
    const deciding = attempts.deciding();
    yield* [...deciding, ...deciding.map(sourceOf), newest, sourceOf(newest)];
    yield* attempts.voted();
    for (let index = newest; index >= 0; index--) yield index;
  }

  detailOf(index: number): Detail {
    return this.#details.get(index) ?? 'hidden';
  }

  setDetail(index: number, detail: Detail): void {
    if (detail === 'hidden') this.#details.delete(index);
    else this.#details.set(index, detail);
  }

  /** The width of all columns, with the gap after the last. */
  get width(): number {
    return this.#layOut(0).right;
  }

  columns(left: number): AttemptColumn[] {
    return this.#layOut(left).spans;
  }

  #layOut(left: number) {
    const edges = [0, this.attempts.length, ...[...this.#details.keys()].flatMap((index) => [index, index + 1])];
    const bounds = [...new Set(edges)].sort((a, b) => a - b);
    let next = left;
    const spans = bounds.slice(1).map((to, at) => {
      const from = bounds[at]!;
      // Hiding a single attempt would save no room.
      const detail = this.#details.get(from) ?? (to === from + 1 ? 'signs' : 'hidden');
      const [split, width] =
        detail === 'hidden' ? [0, cellTextWidth(`+${to - from}`) + 10] : this.#widthsOf(from, detail);
      const isThreaded = hasWords({ detail }) || (detail === 'signs' && from === this.#forced);
      const hasThread = isThreaded && isForced(this.attempts.at(from)!);
      const x = next + ((from === 0 ? this.slot > 1 : isThreaded) ? THREAD_GAP - GAP : 0);
      next = x + width + GAP;
      return { from, to, detail, x, width, split, hasThread };
    });
    return { spans, right: next + GAP };
  }

  #widthsOf(index: number, detail: Detail): readonly [split: number, width: number] {
    const key = `${index} ${detail}`;
    if (!this.#widths.has(key)) this.#widths.set(key, this.#measure(this.attempts.at(index)!, detail));
    return this.#widths.get(key)!;
  }

  #measure(facts: AttemptFacts, detail: Detail): readonly [split: number, width: number] {
    const { wording } = this;
    const { face, shown } = wording;
    const rank = cellTextWidth(face.rank(facts.rank).text) + (facts.verdict === 'chosen' ? TICK_WIDTH : 0);
    if (detail === 'signs') {
      const width = Math.max(SIGNS_MIN, rank + 8, cellTextWidth(signText(facts, this.brief)));
      return [wording.lacksPhase1 ? 0 : width / 2, width];
    }
    const pick = (texts: readonly string[]): string => (detail === 'full' ? texts[0]! : texts.at(-1)!);
    // Room is kept for the vote that may come, so that the columns do not move when it does.
    const vote = `${face.words.held} ${shown(facts.value ?? facts.wanted ?? '')}`;
    const [first, second] = ([1, 2] as const).map((phase) => {
      const cells = facts.cells[phase - 1]!.flatMap((cell) => (cell ? pick(cellTexts(wording, cell)) : []));
      const texts = [...new Set(cells), ...(phase === 2 && detail === 'full' ? [vote] : [])];
      return Math.max(
        cellTextWidth(phaseText(wording, phase)),
        ...texts.map((one) => cellTextWidth(one) + CELL_PADDING),
      );
    }) as [number, number];
    const heading = rank + cellTextWidth(pick(headingTexts(wording, facts))) + 22;
    if (wording.lacksPhase1) return [0, Math.max(second, heading)];
    const spare = Math.ceil(Math.max(0, heading - first - second - GAP) / 2);
    return [first + spare + GAP, first + second + 2 * spare + GAP];
  }
}

/** An attempt keeps its cells while it does not change. */
const valuesByCells = new WeakMap<AttemptFacts['cells'], string[]>();

function valuesOf({ wanted, value, cells }: AttemptFacts): string[] {
  const known = valuesByCells.get(cells);
  if (known !== undefined) return known;
  const held = cells.flat().map((cell) => {
    if (cell?.state === 'promised') return cell.report === 'unknown' ? null : cell.report?.value;
    return cell?.state === 'voted' ? cell.value : null;
  });
  const values = [...new Set([wanted, value, ...held])].filter((one) => one != null);
  valuesByCells.set(cells, values);
  return values;
}
