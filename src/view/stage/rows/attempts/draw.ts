/** Draws one slot of the *Ballots* table as SVG: a column per ballot, and a row per acceptor. */
import type { Rank } from '#protocols/kit/votes/rank.ts';
import type { Phase } from '#protocols/kit/votes/quorum.ts';
import type { AttemptCell, CastVote } from '#view/model/attempts.ts';
import { BOLD, CENTRED, element, line, span, type Attributes, type SvgLayer } from '../../svg/markup.ts';
import { DECIDED_INK } from '../cells.ts';
import { drawButton, drawOutline, drawTick, TINT } from '../draw-cell.ts';
import { emsOf } from '../labels.ts';
import { HEAD_HEIGHT, NOTES_HEIGHT, TICK_WIDTH, type PlacedRow } from '../placed-rows.ts';
import type { UnfoldedSlot } from '../table.ts';
import { CELL_PADDING, TEXT_SIZE, cellTextWidth, type AttemptColumn } from './block.ts';
import { cellTexts, headingTexts, phasesOf, phaseText, signText } from './words.ts';

const GAP = 3;
const OUTLINED_MIN = 16;
const HEADING_HEIGHT = HEAD_HEIGHT - NOTES_HEIGHT - GAP;
const PLAIN = '--text-2';
const QUIET = '--text-3';
const THREAD = { fill: 'none', stroke: '--text', 'stroke-width': 1.5 };
const DECIDED = { chosen: DECIDED_INK, conflict: '--danger' } as const;

interface AttemptScene {
  readonly rows: readonly PlacedRow[];
  /** The space between two rows' cells. */
  readonly gap: number;
  /** The picture's top edge. */
  readonly top: number;
}

export interface AttemptLayers {
  readonly cells: SvgLayer[];
  readonly head: SvgLayer[];
  readonly marks: SvgLayer[];
}

export function phaseBox({ x, width, split, detail }: AttemptColumn, phase: Phase): { x: number; width: number } {
  if (detail === 'hidden') return { x, width };
  const gap = detail === 'signs' ? 0 : GAP;
  return phase === 1 ? { x, width: split - gap } : { x: x + split, width: width - split };
}

/** @param place the slot's position among the unfolded ones, which names its layers */
export function drawAttempts(scene: AttemptScene, unfolded: UnfoldedSlot, place: number): AttemptLayers {
  const { rows, gap, top } = scene;
  const { slot, attempts, columns, wording } = unfolded;
  const { face } = wording;
  const layer = (name: string, data: Attributes, x: number, y: number, markup: string): SvgLayer => {
    const drawn = element('g', { transform: `translate(${x} ${top + y})`, ...data }, markup);
    return [`attempts ${place} ${name}`, drawn, () => drawn];
  };
  const cells = columns.flatMap((column, i) => {
    if (column.detail === 'hidden') return [];
    const facts = attempts.at(column.from)!;
    const rank = face.rank(facts.rank).text;
    const unsent = unfolded.unsent.find(({ id }) => id === facts.id);
    return phasesOf(wording).flatMap((phase) => {
      const { x, width } = phaseBox(column, phase);
      const texts = facts.cells[phase - 1]!.map((cell) => {
        const all = cell === undefined ? [''] : cellTexts(wording, cell);
        return all.find((one) => cellTextWidth(one) + CELL_PADDING <= width) ?? all.at(-1)!;
      });
      const size =
        rows[0]!.height >= 22 && texts.every((text) => 13 * emsOf(text) + CELL_PADDING <= width) ? 13 : TEXT_SIZE;
      return rows.flatMap(({ node, y, height }): SvgLayer[] => {
        const cell = facts.cells[phase - 1]![node];
        const vote = voteIn(cell, facts.rank);
        const box = { width, height: height - gap, hue: vote === null ? PLAIN : unfolded.inkOf(vote) };
        const isUnsent = phase === 2 && column.detail !== 'signs' && unsent?.voters.includes(node) === true;
        if (cell === undefined && !isUnsent) return [];
        const markup =
          cell === undefined
            ? drawButton(box, 'Send', unsent!.isReady)
            : column.detail === 'signs'
              ? drawSign(cell, box)
              : cell.state === 'flying' && wording.isByHand
                ? drawButton(box, texts[node]!, true)
                : drawWords(cell, box, texts[node]!, size);
        const data = { 'data-attempt-cell': `${slot}:${rank}:${phase}:${node}`, 'data-state': cell?.state ?? 'unsent' };
        return [layer(`cell ${i} ${phase} ${node}`, data, x, y + gap / 2, markup)];
      });
    });
  });
  const head = columns.map((column, i) => {
    const { rank, verdict } = attempts.at(column.to - 1)!;
    const isHidden = column.detail === 'hidden';
    const data = {
      [isHidden ? 'data-hidden-attempts' : 'data-attempt']: `${slot}:${face.rank(rank).text}`,
      'data-detail': column.detail,
      'data-outcome': isHidden ? undefined : (verdict ?? undefined),
    };
    return layer(`heading ${i}`, data, column.x, NOTES_HEIGHT + 1, drawHeading(column, unfolded));
  });
  const threads = columns.map((column) => drawThread(scene, unfolded, column)).join('');
  return { cells, head, marks: threads === '' ? [] : [layer('threads', {}, 0, 0, threads)] };
}

/** Returns the vote that a cell casts or reports. */
function voteIn(cell: AttemptCell | undefined, rank: Rank): CastVote | null {
  if (cell?.state === 'voted') return { rank, value: cell.value };
  return cell?.state === 'promised' && cell.report !== 'unknown' ? cell.report : null;
}

interface CellBox {
  readonly width: number;
  readonly height: number;
  readonly hue: string;
}

/** A promise that the proposer did not have in time is faint and dotted. */
const isUnused = (cell: AttemptCell): boolean =>
  cell.state === 'promised' && cell.fate !== 'used' && cell.fate !== 'heard' && cell.fate !== 'given';

function drawWords(cell: AttemptCell, { width, height, hue }: CellBox, text: string, size: number): string {
  const words = (look: Attributes): string => line(width / 2, height / 2, size, { ...CENTRED, ...look }, span(text));
  const inner = { x: 0.5, y: 0.5, width: width - 1, height: height - 1, rx: Math.min(5, height / 4) };
  // In a thin row, an outline would run through the letters.
  const tinted = (opacity: number): string => element('rect', { ...inner, fill: hue, 'fill-opacity': opacity });
  if (cell.state === 'voted') {
    const weight = cell.isSaved && !cell.isForgotten ? 2 : 0.75;
    const box = height < OUTLINED_MIN ? tinted(TINT) : drawOutline(hue, width, height, weight);
    return box + words({ fill: hue, color: hue });
  }
  if (cell.state !== 'promised') return words({ fill: QUIET });
  if (height < OUTLINED_MIN)
    return isUnused(cell) ? words({ fill: QUIET }) : tinted(TINT / 2) + words({ fill: hue, color: hue });
  const outline = isUnused(cell)
    ? { stroke: QUIET, 'stroke-dasharray': '1 3' }
    : { stroke: hue, 'stroke-dasharray': '4 3' };
  const ink = isUnused(cell) ? { fill: QUIET } : { fill: hue, color: hue };
  return element('rect', { ...inner, fill: '--surface', ...outline }) + words(ink);
}

/** A vote is a ring, as on the stage. A promise is a dot. */
function drawSign(cell: AttemptCell, { width, height, hue }: CellBox): string {
  const [cx, cy, r] = [width / 2, height / 2, Math.min(5, height / 2 - 1)];
  if (cell.state === 'voted')
    return element('circle', { cx, cy, r, fill: '--surface', stroke: hue, 'stroke-width': 2.5 });
  if (cell.state === 'promised')
    return element('circle', { cx, cy, r: 3, fill: isUnused(cell) ? '--line-strong' : PLAIN });
  if (cell.state === 'flying' || cell.state === 'saving') return element('circle', { cx, cy, r: 1.25, fill: QUIET });
  const d = cell.state === 'lost' ? `M${cx - 3} ${cy - 3}l6 6m0-6l-6 6` : `M${cx - 3.5} ${cy}h7`;
  return element('path', { d, stroke: QUIET, 'stroke-width': 1.25 });
}

function drawHeading(column: AttemptColumn, { attempts, wording, brief, inkOf }: UnfoldedSlot): string {
  const { face } = wording;
  const { from, to, detail, width } = column;
  const facts = attempts.at(from)!;
  const y = HEADING_HEIGHT / 2;
  const fill = detail !== 'hidden' && facts.verdict !== null && facts.verdict !== 'again' && DECIDED[facts.verdict];
  const box = element('rect', { width, height: HEADING_HEIGHT, rx: 5, fill: fill || '--sunken' });
  if (detail === 'hidden')
    return box + line(width / 2, y, TEXT_SIZE, { ...CENTRED, fill: '--text-2' }, `+${to - from}`);
  const ink = { fill: fill ? '--on-node' : '--text' };
  const indent = facts.verdict === 'chosen' ? TICK_WIDTH : 0;
  const tick = (x: number): string => (indent === 0 ? '' : drawTick(x, y, ink.fill));
  const rank = face.rank(facts.rank).text;
  const below = (x: number, text: string): string =>
    line(x, HEADING_HEIGHT + 8, TEXT_SIZE, { ...CENTRED, fill: QUIET }, span(text));
  if (detail === 'signs')
    return (
      box +
      tick((width - indent - cellTextWidth(rank)) / 2) +
      line((width + indent) / 2, y, TEXT_SIZE, { ...CENTRED, ...BOLD, ...ink }, rank) +
      below(width / 2, signText(facts, brief))
    );
  const texts = headingTexts(wording, facts);
  const named = facts.value ?? facts.wanted;
  const room = width - cellTextWidth(rank) - indent - 22;
  const text = texts.find((one) => cellTextWidth(one) <= room) ?? texts.at(-1)!;
  const size = 13 * emsOf(text) + 3 <= room ? 13 : TEXT_SIZE;
  const phases = phasesOf(wording).map((phase) => {
    const { x, width: own } = phaseBox(column, phase);
    return below(x - column.x + own / 2, phaseText(wording, phase));
  });
  return (
    box +
    tick(6) +
    line(
      7 + indent,
      y,
      size,
      ink,
      span(rank, { 'font-weight': 700 }),
      span(text, { dx: 4, fill: fill ? undefined : named ? inkOf({ value: named, rank: facts.rank }) : '--text-2' }),
    ) +
    phases.join('')
  );
}

/** The thread runs in one acceptor's row, from its vote to the promise that reported that vote. */
function drawThread(
  { rows, gap }: AttemptScene,
  { attempts, columns, wording }: UnfoldedSlot,
  column: AttemptColumn,
): string {
  const { face } = wording;
  const facts = attempts.at(column.from)!;
  const row = rows.find(({ node }) => node === facts.bound?.voter);
  if (row === undefined || !column.hasThread) return '';
  const source = attempts
    .inRank(facts.bound!.rank)
    .find((i) => i < column.from && attempts.at(i)!.cells[1][row.node]?.state === 'voted');
  const at = source === undefined ? -1 : columns.findIndex(({ to }) => source < to);
  const [middle, bottom, end] = [row.y + row.height / 2, row.y + row.height, column.x - 1];
  const from = at < 0 ? end - 8 : columns[at]!.x + columns[at]!.width - (columns[at]!.detail === 'signs' ? 2 : 0);
  const isDirect = at < 0 || columns[at + 1] === column;
  const d = isDirect ? `M${from} ${middle}H${end - 3}` : `M${from} ${middle}h1.5V${bottom}H${end - 8}V${middle}h5`;
  const { x, width } = phaseBox(column, 1);
  const frame = { x, y: row.y + gap / 2, width, height: row.height - gap, rx: Math.min(5, (row.height - gap) / 4) };
  return element(
    'g',
    { 'data-thread': `${face.rank(facts.bound!.rank).text}:${face.rank(facts.rank).text}:${row.node}` },
    element('path', { d, ...THREAD }),
    element('path', { d: `M${end + 1} ${middle}l-6-4v8z`, fill: '--text' }),
    column.detail === 'signs' ? '' : element('rect', { ...frame, ...THREAD }),
  );
}
