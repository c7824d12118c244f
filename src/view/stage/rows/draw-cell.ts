/** Draws a cell of the rows, or a column's heading, as SVG at the origin. */
import { NEUTRAL_INK } from '#view/picture/inks.ts';
import { solidOf } from '#view/picture/value-palette.ts';
import { BOLD, CENTRED, control, element, line, span } from '../svg/markup.ts';
import type { Cell } from './cells.ts';
import { spanText } from './folding.ts';
import { emsOf, type abridger } from './labels.ts';
import { TICK_WIDTH } from './placed-rows.ts';
import type { Column } from './table.ts';

/** The opacity of a cell's hue. */
export const TINT = 0.2;
const SIZES = [14, 13, 12];
/** A phrase must leave this much room for a long value. */
const LABEL_EMS_MIN = 8;
const OPEN = { fill: '--sunken', text: '--text-2' };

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
  if (cell.isRepeat && (isThin || 12 * emsOf(`${rank} ${label}`) + 7 > width))
    return { rank: '', text: [label, 'repeat'].find((one) => 12 * emsOf(one) + 4 <= width) ?? '↺', size: 12 };
  if (isThin && rank !== '') return { rank, text: '', size: sizes[1] ?? 12 };
  const needed = emsOf(label);
  const roomBeside = (words: string, size: number): number => (width - 7) / size - emsOf(words);
  const phrase = phrases.find((words) => roomBeside(words.join(''), 12) >= Math.min(needed, LABEL_EMS_MIN));
  const beside = phrase?.join('') ?? (rank && `${rank} `);
  const size = sizes.find((one) => needed <= roomBeside(beside, one)) ?? sizes[1] ?? 12;
  const text = abridge(label, roomBeside(beside, size));
  return phrase === undefined ? { rank, text, size } : { rank: '', text: phrase.join(text), size };
}

/** As on the stage, a vote is outlined in its value's colour, and a decision that the server knows is filled. */
export function drawCell(cell: Cell, { rank, text, size }: CellText, width: number, height: number): string {
  const { hue, isOutlined, isRepeat, state, replaced, stripe } = cell;
  const solid = solidOf(hue);
  const rx = Math.min(5, height / 4);
  const inner = { x: 0.5, y: 0.5, width: width - 1, height: height - 1, rx, stroke: hue };
  const isDashed = isRepeat || state === 'promised' || state === 'hole';
  const box = isDashed
    ? element('rect', { ...inner, fill: isOutlined ? '--surface' : '--sunken', 'stroke-dasharray': '4 3' })
    : state === 'learned'
      ? element('rect', { ...inner, fill: solid.fill, stroke: height < 18 ? solid.fill : hue })
      : isOutlined
        ? drawOutline(hue, width, height, hue === NEUTRAL_INK ? 1 : 2)
        : element('rect', { width, height, rx, fill: hue, 'fill-opacity': TINT });
  const underline =
    stripe === undefined
      ? ''
      : element('rect', {
          x: 4,
          y: height - (isOutlined && height >= 22 ? 5 : 2),
          width: width - 8,
          height: 2,
          rx: 1,
          fill: stripe,
        });
  const corner = replaced === undefined ? '' : element('path', { d: `M${width - 8} 0h8v8z`, fill: replaced });
  const ink = state === 'learned' ? { fill: solid.text } : { color: hue };
  const look = { ...CENTRED, ...ink, 'text-decoration': state === 'removed' ? 'line-through' : undefined };
  const label = span(text, rank === '' ? undefined : { dx: 2 });
  return box + underline + corner + line(width / 2, height / 2, size, look, span(rank, { 'font-weight': 700 }), label);
}

/** Draws the outline of a vote. Text in a thin row leaves room only for a fine one. */
export function drawOutline(hue: string, width: number, height: number, weight = 2): string {
  const own = height < 18 ? 0.75 : weight;
  const box = { x: own / 2, y: own / 2, width: width - own, height: height - own, rx: Math.min(5, height / 4) };
  return element('rect', { ...box, fill: '--surface', stroke: hue, 'stroke-width': own });
}

/** Draws the sign of a decision, `TICK_WIDTH` wide with its gap. */
export function drawTick(x: number, y: number, ink: string): string {
  const look = { fill: 'none', stroke: ink, 'stroke-width': 1.75, 'stroke-linecap': 'round' };
  return element('path', { 'data-tick': '', d: `M${Math.round(x) + 1} ${y}l3 3.5l5-7`, ...look });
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
  const { fill, text: ink } =
    verdict === 'chosen' ? solidOf(column.hue) : verdict === 'conflict' ? solidOf('--danger') : OPEN;
  const number = spanText(from, to);
  const box = element('rect', { width, height, rx: 5, fill });
  // Red alone could be taken for a value.
  const sign = verdict === 'conflict' ? '!' : '';
  const hasSign = sign !== '' || (verdict === 'chosen' && !column.hasAbort);
  /** Centres a text with its sign between `left` and the right edge. The sign goes first if both do not fit. */
  const signed = (left: number, size: number, text: string, look = {}): string => {
    const own = size * emsOf(text);
    const extra = hasSign && left + own + TICK_WIDTH + 2 <= width ? TICK_WIDTH : 0;
    const x = Math.max(left, (width - own - extra) / 2);
    const drawn =
      sign === '' ? drawTick(x, height / 2, ink) : line(x + 2, height / 2, 14, { ...BOLD, fill: ink }, sign);
    return (
      (extra === 0 ? '' : drawn) +
      line(x + extra + own / 2, height / 2, size, { ...CENTRED, ...look, fill: ink }, span(text))
    );
  };
  if (abridge === null || from < to) return box + signed(0, 13, number);
  const left = 13 * emsOf(number) + 14;
  const room = (width - left - 6 - (hasSign ? TICK_WIDTH : 0)) / 14;
  const each = values.length > 1 ? (room - emsOf(' and ')) / 2 : room;
  const isWhole = emsOf(values.join(' and ')) <= room;
  const chosen = values.map((value) => (isWhole ? value : abridge(value, each) || '…')).join(' and ');
  const remark = column.isOnlyLearned ? 'not chosen' : 'nothing yet';
  const text = verdict !== 'open' ? chosen : room >= emsOf(remark) ? remark : '';
  return box + line(9, height / 2, 13, { fill: ink }, number) + signed(left, 14, text, values.length > 0 ? BOLD : {});
}
