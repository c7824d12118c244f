/** The table of a comparison as text for a terminal, as CSV, and as a picture. Pure. */
import { textWidth, type Shape } from '../picture/shapes.ts';
import { lightInks, svgOf } from '../picture/svg.ts';
import { cellText, columns, isBest, type Compared } from './columns.ts';

/** Lines of equal length: titles of the columns, then a line for each run. */
export function tableText(all: readonly Compared[]): string {
  const lines = [
    ['', ...columns.map(({ title }) => title)],
    ...all.map(({ title, measured }) => [title, ...columns.map((column) => cellText(column, measured))]),
  ];
  const widths = lines[0]!.map((_, i) => Math.max(...lines.map((line) => line[i]!.length)));
  return lines
    .map(
      (line) =>
        `${line
          .map((cell, i) => (i === 0 ? cell.padEnd(widths[i]!) : cell.padStart(widths[i]!)))
          .join('  ')
          .trimEnd()}\n`,
    )
    .join('');
}

/** RFC 4180. Times in µs; what is not known is empty; of a latency that is not over, `open` says so. */
export function tableCsv(all: readonly Compared[]): string {
  const head = [
    'title',
    'at_us',
    ...columns.flatMap(({ id, unit, isOpen }) => [
      named(id, unit),
      ...(isOpen === undefined ? [] : [`${named(id, '')}_open`]),
    ]),
  ];
  const rows = all.map(({ title, measured }) => [
    title,
    measured.at,
    ...columns.flatMap((column) => [
      column.value(measured) ?? '',
      ...(column.isOpen === undefined ? [] : [column.isOpen(measured)]),
    ]),
  ]);
  return [head, ...rows].map((row) => `${row.map(field).join(',')}\r\n`).join('');
}

function named(id: string, unit: string): string {
  const name = id.replaceAll('-', '_');
  return unit === 'µs' ? `${name}_us` : name;
}

/** A program that opens the file must not take a title for a formula. */
function field(value: string | number | boolean): string {
  const text = typeof value === 'string' && /^[=+\-@\t\r]/.test(value) ? `'${value}` : String(value);
  return /[",\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}

const ROW = 36;
const HEAD = 52;
const EDGE = 24;
const GAP = 20;
const SIZES = { name: 13, head: 11, cell: 15 } as const;

/** A picture of the table. @param about one line above it */
export function tableSvg(all: readonly Compared[], about: string): string {
  const names = Math.max(...all.map(({ title }) => textWidth(title, SIZES.name)));
  const rights: number[] = [];
  for (const column of columns) {
    const cells = all.map(({ measured }) => textWidth(cellText(column, measured), SIZES.cell));
    rights.push((rights.at(-1) ?? EDGE + names) + GAP + Math.max(textWidth(column.title, SIZES.head), ...cells));
  }
  const right = (i: number): number => Math.round(rights[i]!);
  const width = right(columns.length - 1) + EDGE;
  const top = EDGE + HEAD;
  const height = top + ROW * (all.length + 1) + EDGE / 2;
  const shapes: Shape[] = [
    { type: 'text', x: EDGE, y: EDGE + 10, text: about, ink: '--text', size: 16, bold: true },
    ...columns.map((column, i): Shape => ({
      type: 'text',
      x: right(i),
      y: top + ROW / 2,
      text: column.title,
      ink: '--text-2',
      size: SIZES.head,
      align: 'end',
    })),
    ...all.flatMap((one, row): Shape[] => {
      const y = top + ROW * (row + 1);
      return [
        {
          type: 'line',
          points: [
            [EDGE, y],
            [width - EDGE, y],
          ],
          stroke: '--line',
          width: 1,
        },
        { type: 'text', x: EDGE, y: y + ROW / 2, text: one.title, ink: '--text', size: SIZES.name, bold: true },
        ...columns.map((column, i): Shape => ({
          type: 'text',
          x: right(i),
          y: y + ROW / 2,
          text: cellText(column, one.measured),
          ink: '--text',
          size: SIZES.cell,
          align: 'end',
          bold: isBest(column, one, all),
        })),
      ];
    }),
  ];
  return svgOf(shapes, { width, height, title: about, ink: (token) => lightInks[token] ?? '#000000' });
}
