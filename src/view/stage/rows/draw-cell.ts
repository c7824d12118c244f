/** Draws a cell of the rows, or a column's heading, as SVG at the origin. */
import { solidOf } from '#view/picture/value-palette.ts';
import { BOLD, CENTRED, control, element, line, span } from '../svg/markup.ts';
import type { Cell } from './cells.ts';
import { spanText } from './folding.ts';
import { emsOf, type abridger } from './labels.ts';
import { TINT } from './rank-colour.ts';
import type { Column } from './table.ts';

const SIZES = [14, 13, 12];
/** A phrase must leave this much room for a long value. */
const LABEL_EMS_MIN = 8;
const HEADINGS = {
  conflict: ['--danger', '--on-node'],
  open: ['--sunken', '--text-2'],
  withheld: ['--sunken', '--text-2'],
} as const;

type Abridge = ReturnType<typeof abridger>;

export interface CellText {
  /** Drawn in bold, before the text. */
  readonly rank: string;
  readonly text: string;
  readonly size: number;
}

/** Returns the fullest text that fits a cell. Words go first, then the value; the rank always stays. */
export function cellText(cell: Cell, width: number, height: number, isThin: boolean, abridge: Abridge): CellText {
  const { rank, label, phrases = [] } = cell;
  const sizes = height < 16 ? [12] : SIZES;
  if (isThin && rank !== '') return { rank, text: '', size: sizes[1] ?? 12 };
  const needed = emsOf(label);
  const roomBeside = (words: string, size: number): number => (width - 7) / size - emsOf(words);
  const phrase = phrases.find((words) => roomBeside(words.join(''), 12) >= Math.min(needed, LABEL_EMS_MIN));
  const beside = phrase?.join('') ?? (rank && `${rank} `);
  const size = sizes.find((one) => needed <= roomBeside(beside, one)) ?? sizes[1] ?? 12;
  const text = abridge(label, roomBeside(beside, size));
  return phrase === undefined ? { rank, text, size } : { rank: '', text: phrase.join(text), size };
}

export function drawCell(cell: Cell, { rank, text, size }: CellText, width: number, height: number): string {
  const { hue, isDeep, isDashed, state, replaced, stripe } = cell;
  const tint = isDeep ? TINT.deep : TINT.plain;
  const rx = Math.min(5, height / 4);
  const inner = { x: 0.5, y: 0.5, width: width - 1, height: height - 1, rx };
  const box = isDashed
    ? element('rect', { ...inner, fill: '--surface', stroke: hue, 'stroke-dasharray': '4 3' }) +
      (isDeep ? element('rect', { ...inner, fill: hue, 'fill-opacity': tint / 4 }) : '')
    : element('rect', { width, height, rx, fill: hue, 'fill-opacity': tint });
  const underline =
    stripe === undefined
      ? ''
      : element('rect', { x: 4, y: height - 2, width: width - 8, height: 2, rx: 1, fill: stripe });
  const corner = replaced === undefined ? '' : element('path', { d: `M${width - 8} 0h8v8z`, fill: replaced });
  const look = { ...CENTRED, color: hue, 'text-decoration': state === 'removed' ? 'line-through' : undefined };
  const label = span(text, rank === '' ? undefined : { dx: 2 });
  return box + underline + corner + line(width / 2, height / 2, size, look, span(rank, { 'font-weight': 700 }), label);
}

/** Draws a button in the middle of a cell. In a thin row it has no outline, which would run through its letters. */
export function drawButton(
  { width, height }: { width: number; height: number },
  text: string,
  isReady: boolean,
): string {
  const isThin = height < 14;
  const [own, tall] = [
    Math.min(width - 2, Math.ceil(12 * emsOf(text)) + 22),
    isThin ? height : Math.min(height - 1, 24),
  ];
  const box = { x: (width - own) / 2, y: (height - tall) / 2, width: own, height: tall, rx: tall / 2 };
  const ready = isThin ? { fill: '--line' } : { fill: '--surface', stroke: '--text-3' };
  const look = isReady ? ready : { fill: 'none', stroke: '--line-strong', 'stroke-dasharray': '2 3' };
  const ink = { ...CENTRED, fill: isReady ? '--text' : '--text-3' };
  return control(element('rect', { ...box, ...look }) + line(width / 2, height / 2, 12, ink, text));
}

/** @param abridge `null` in a log, whose heading has no room for values */
export function drawHeading(column: Column, width: number, height: number, abridge: Abridge | null): string {
  const { from, to, verdict, values } = column;
  const [fill, ink] = verdict === 'chosen' ? [column.hue, '--on-node'] : HEADINGS[verdict];
  const number = spanText(from, to);
  const box = element('rect', { width, height, rx: 5, fill });
  if (abridge === null || from < to) return box + line(width / 2, height / 2, 13, { ...CENTRED, fill: ink }, number);
  const left = 13 * emsOf(number) + 14;
  const room = (width - left - 6) / 14;
  const each = values.length > 1 ? (room - emsOf(' and ')) / 2 : room;
  const isWhole = emsOf(values.join(' and ')) <= room;
  const chosen = values.map((value) => (isWhole ? value : abridge(value, each) || '…')).join(' and ');
  const remark = column.isOnlyLearned ? 'not chosen' : 'nothing yet';
  const text = verdict !== 'open' ? chosen : room >= emsOf(remark) ? remark : '';
  const solid = column.valueHue === undefined || verdict !== 'chosen' ? null : solidOf(column.valueHue);
  const chip = { x: left, y: 2, width: Math.max(0, width - left - 2), height: height - 4, rx: 4, stroke: '--surface' };
  const look = { ...CENTRED, ...(values.length > 0 && BOLD), fill: solid?.text ?? ink };
  return (
    box +
    (solid === null ? '' : element('rect', { ...chip, fill: solid.fill })) +
    line(9, height / 2, 13, { fill: ink }, number) +
    line(
      solid === null ? Math.max(width / 2, left + 7 * emsOf(text)) : left + chip.width / 2,
      height / 2,
      14,
      look,
      span(text),
    )
  );
}
