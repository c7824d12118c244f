/** Draws the cells and marks of the logs as SVG, each positioned at the origin. */
import type { Face, Rank } from '../../../contract/index.ts';
import { widthBound } from '../../../picture/shapes.ts';
import { fitLabel, labelOf } from '../logs/labels.ts';
import type { LogCell } from '../logs/logs.ts';
import { CENTRED, element, line, span, type Attributes } from './markup.ts';

const RANK_COLOURS = 8;
const MARK = { fill: '--text', stroke: '--surface', 'stroke-width': 1.25 };

export interface CellBox {
  readonly width: number;
  readonly height: number;
  readonly isStacked: boolean;
}

export const matchMark = (scale = 1): string => element('circle', { r: 4.5 * scale, ...MARK });
export const nextMark = (scale = 1): string =>
  element('path', { d: `M0 ${-5 * scale}l${6 * scale} ${10 * scale}h${-12 * scale}z`, ...MARK });
export const replacedMark = (right: number, fill: string): string =>
  element('path', { d: `M${Math.round(right) - 9} 0h9v9z`, fill, stroke: '--text', 'stroke-linejoin': 'round' });

/** Returns a term's colour. Terms do not use node colours, because one server can lead several terms in a row. */
export function rankColour(face: Face, rank: Rank | null): string {
  if (rank === null) return '--rank-none';
  // In protocols without `entries`, several nodes can use the same round, so the node affects the colour too.
  return `--rank-${(face.entries === undefined ? 5 * rank.round + rank.node : rank.round) % RANK_COLOURS}`;
}

export function drawBox(state: LogCell['state'], colour: string, width: number, height: number): string {
  const dashed = { 'stroke-dasharray': '4 2.5', 'stroke-width': 1.25 };
  const looks: Record<LogCell['state'], Attributes> = {
    chosen: { fill: colour },
    held: { fill: colour, 'fill-opacity': 0.28, stroke: '--text-2', ...dashed },
    stored: { fill: colour, 'fill-opacity': 0.5 },
    hole: { fill: 'none', stroke: '--danger', ...dashed },
    removed: { fill: 'none', stroke: '--line-strong', ...dashed },
  };
  return element('rect', { width, height, rx: Math.min(4, height / 5), ...looks[state] });
}

export function drawCell(face: Face, cell: LogCell, box: CellBox): string {
  const corner = cell.replaced === undefined ? '' : replacedMark(box.width, rankColour(face, cell.replaced));
  return drawBox(cell.state, rankColour(face, cell.rank), box.width, box.height) + corner + drawText(face, cell, box);
}

function drawText(face: Face, { state, rank, value }: LogCell, { width, height, isStacked }: CellBox): string {
  const look: Attributes =
    state === 'removed'
      ? { ...CENTRED, fill: '--text-3', 'text-decoration': 'line-through' }
      : { ...CENTRED, fill: state === 'chosen' ? '--on-rank' : '--text' };
  const number = rank === null ? '' : face.rank(rank).text;
  const size = Math.min(isStacked ? 15 : 13, height, (width - 2) / widthBound(number, 1, true));
  const drawRank = (x: number, y: number): string =>
    size < 8 ? '' : line(x, y, size, { ...look, 'font-weight': 700 }, span(number));
  const left = isStacked ? 0 : widthBound(number, size, true) + 5;
  const top = isStacked ? size + 3 : 0;
  const label = value === '' ? null : fitLabel(labelOf(face, value), width - left - 2, height - top - 1, 13);
  if (label === null || label.lines.length === 0) return drawRank(width / 2, height / 2);
  const lines = label.lines.map((text, i) => {
    const y = (top + height) / 2 + (i - (label.lines.length - 1) / 2) * label.size * 1.1 - (isStacked ? 1 : 0);
    return line((left + width) / 2, y, label.size, look, span(text));
  });
  return (isStacked ? drawRank(width / 2, top / 2 + 2) : drawRank(left / 2 + 2.5, height / 2)) + lines.join('');
}
