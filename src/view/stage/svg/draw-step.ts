/** A step By hand as SVG: its arrows, the counts of waiting messages, and a slide's heading. */
import type { Slide } from '../../model/by-hand/slide.ts';
import { fitted, widthBound } from '#view/picture/shapes.ts';
import { clamp, middleOf, type Point, type Rect } from '../layout/geometry.ts';
import { wrapped } from '../nodes/fit-text.ts';
import { angleOf, polar } from '../step/curves.ts';
import { COUNT_SIZE, type PlacedArrow, type StepPicture } from '../step/picture.ts';
import { LOST } from './draw-packets.ts';
import { BOLD, CENTRED, element, line, span, translated, type Attributes } from './markup.ts';

const DASHES = { arrived: undefined, lost: '6 5', waits: '1 6' };
const MARGIN = 28;
/** The width that the heading leaves for `Step 5 of 6`, px. */
const PROGRESS_WIDTH = 170;
const OUTCOME_SIZE_MIN = 7;

const xy = ({ x, y }: Point): string => `${Math.round(x)} ${Math.round(y)}`;
const inkOf = ({ fate, ink }: PlacedArrow): string => (fate === 'lost' ? '--text-2' : ink);

export function drawArrows({ arrows, labelSize, isCrowded }: StepPicture): string {
  return [
    ...arrows.map((arrow) => drawArrow(arrow, isCrowded && arrow.label === null)),
    ...arrows.map((arrow) => drawLabel(arrow, labelSize)),
  ].join('');
}

function drawArrow(arrow: PlacedArrow, isFaint: boolean): string {
  const { from, to, fate, curve } = arrow;
  const [start, first, second, end] = curve;
  const barb = (turn: number): string => xy(polar(end, angleOf(end, second) + turn, isFaint ? 7 : 10));
  return element(
    'g',
    {
      'data-arrow': `${from} ${to}`,
      'data-fate': fate,
      fill: 'none',
      stroke: inkOf(arrow),
      'stroke-width': isFaint ? 1 : 2,
      'stroke-linecap': 'round',
      opacity: isFaint ? 0.5 : undefined,
    },
    element('path', { d: `M${xy(start)}C${[first, second, end].map(xy).join(' ')}`, 'stroke-dasharray': DASHES[fate] }),
    fate === 'lost'
      ? translated(end.x, end.y, LOST)
      : element('path', { d: `M${barb(0.45)}L${xy(end)}L${barb(-0.45)}` }),
  );
}

function drawLabel(arrow: PlacedArrow, size: number): string {
  if (arrow.label === null) return '';
  const { lines, box, anchor } = arrow.label;
  const stroke = inkOf(arrow);
  const nearest = { x: clamp(anchor.x, box.left + 8, box.right - 8), y: middleOf(box).y };
  return (
    element('path', { d: `M${xy(anchor)}L${xy(nearest)}`, stroke, 'stroke-width': 0.75 }) +
    pill(box, { fill: '--surface', stroke }, lines, size, stroke)
  );
}

export function drawCounts({ counts }: StepPicture): string[] {
  return counts.map(({ count, text, box }) =>
    count === 0 ? '' : pill(box, { fill: '--sunken' }, [text], COUNT_SIZE, '--text-2'),
  );
}

function pill(box: Rect, look: Attributes, lines: readonly string[], size: number, ink: string): string {
  const [width, height] = [box.right - box.left, box.bottom - box.top];
  const { x, y } = middleOf(box);
  const top = y - ((lines.length - 1) * (size + 2)) / 2;
  return (
    element('rect', { x: box.left, y: box.top, width, height, rx: Math.min(12, height / 2), ...look }) +
    lines.map((text, i) => line(x, top + i * (size + 2), size, { ...CENTRED, fill: ink }, span(text))).join('')
  );
}

export function drawSlide({ title, outcome: whole, isImpossible }: Slide, width: number): string {
  const room = width - 2 * MARGIN;
  // One step can deliver thousands of messages. What three lines of the smallest type cannot hold is left out.
  const outcome = fitted(whole, OUTCOME_SIZE_MIN, 3 * room, widthBound);
  const titleSize = Math.min(26, (room - PROGRESS_WIDTH) / widthBound(title, 1, true));
  // Two lines, or three small ones, with some slack for the breaks between words.
  const fitting = (count: number): number => (0.92 * count * room) / widthBound(outcome, 1);
  const size = Math.max(Math.min(17, fitting(2)), Math.min(12, fitting(3)));
  const lines = wrapped(outcome, (text) => widthBound(text, size) <= room) ?? [outcome];
  const fill = isImpossible ? '--danger' : '--text-2';
  const texts = lines.map((text, i) =>
    line(MARGIN, (lines.length > 2 ? 47 : 54) + i * (size + 3), size, { fill }, span(text)),
  );
  return element('g', { class: 'headline' }, [line(MARGIN, 25, titleSize, BOLD, span(title)), ...texts].join('\n'));
}

export function drawProgress(text: string, width: number): string {
  return line(width - MARGIN, 26, 17, { fill: '--text-2', 'text-anchor': 'end' }, span(text));
}
