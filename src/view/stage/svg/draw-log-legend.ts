import type { Face } from '../../../contract/index.ts';
import { textWidth } from '../../../picture/shapes.ts';
import type { Logs } from '../logs/logs.ts';
import { LEGEND_LINE, MARGIN, type LogsSize } from '../logs/size.ts';
import { drawBox, matchMark, nextMark, replacedMark } from './draw-log-cell.ts';
import { BOLD, CENTRED, element, line, translated, span } from './markup.ts';

const TYPE = 12;

type Item = readonly [label: string, sign: string, meaning: string];

const swatch = (state: Parameters<typeof drawBox>[0]): string =>
  translated(-6, -6, drawBox(state, '--rank-none', 12, 12));

export function legendOf({ words, isOpaque, entries }: Face, { rows, withholds = false }: Logs): Item[] {
  const cells = rows.flatMap((row) => row.cells);
  const numbering =
    isOpaque || entries !== undefined
      ? `A cell’s number and colour are its ${words.rank}.`
      : `A cell’s number and colour are the ${words.rank} of the server’s own vote. A value that it only learned has none.`;
  const items: (Item | false)[] = [
    [words.rank, line(0, 0, TYPE, { ...BOLD, ...CENTRED }, '1'), numbering],
    !withholds && [
      words.chosen,
      swatch('chosen'),
      isOpaque
        ? 'The server reports that the entry is committed.'
        : (entries?.chosen ?? `The value is ${words.chosen}, whether or not the server knows.`),
    ],
    !withholds && [`not ${words.chosen}`, swatch('held'), words.holding],
    [
      isOpaque ? 'commit index' : 'applied',
      element('rect', { x: -6, y: -1, width: 12, height: 2.5, fill: '--chosen' }),
      isOpaque ? 'The commit index that the server reports.' : 'The server has applied its log this far.',
    ],
    rows.some(({ match }) => match !== undefined) && [
      'match index',
      matchMark(),
      'The leader knows that this server’s log matches its own up to here.',
    ],
    rows.some(({ next }) => next !== undefined) && [
      'next index',
      nextMark(),
      'The next entry that the leader will send to this server.',
    ],
    rows.some(({ windowEnd }) => windowEnd !== undefined) && [
      'leader’s window',
      windowLine(-6, 6, 0),
      'The leader can have commands in flight this far.',
    ],
    cells.some(({ state }) => state === 'hole') && [
      'missed',
      swatch('hole'),
      'The server has nothing here, so it cannot apply what follows.',
    ],
    entries !== undefined &&
      cells.some(({ replaced }) => replaced) && [
        entries.replaced,
        translated(0, -4, replacedMark(5, '--rank-none')),
        entries.replacedMeaning,
      ],
  ];
  return items.filter((item) => item !== false);
}

export function windowLine(x1: number, x2: number, y: number): string {
  return element('line', { x1, x2, y1: y, y2: y, stroke: '--text-2', 'stroke-width': 2, 'stroke-dasharray': '2 3' });
}

export function drawLogLegend(items: readonly Item[], { width, legendLines }: LogsSize): string {
  let [x, row] = [MARGIN, 0];
  const parts = items.map(([label, sign, meaning]) => {
    const itemWidth = 19 + textWidth(label, TYPE);
    if (x + itemWidth > width - MARGIN) [x, row] = [MARGIN, row + 1];
    const item = translated(
      x + 8,
      (row + 0.5) * LEGEND_LINE,
      sign,
      line(11, 0, TYPE, { fill: '--text-2' }, span(label)),
    );
    x += itemWidth + 13;
    return row < legendLines ? element('g', { 'data-explain': meaning }, item) : '';
  });
  return element('g', { 'data-log-legend': '' }, ...parts);
}
