/** The rows as SVG, for the window and for exports. */
import { initialsOf } from '#protocols/kit/face/initials.ts';
import { nameOf } from '#protocols/kit/protocol.ts';
import { clamp } from '../layout/geometry.ts';
import { BOLD, CENTRED, element, line, span, translated, type SvgLayer } from '../svg/markup.ts';
import { drawAttempts } from './attempts/draw.ts';
import { cellText, drawCell, drawHeading } from './draw-cell.ts';
import { drawLogControls, drawServer } from './hand/draw.ts';
import { abridger, emsOf } from './labels.ts';
import { HEAD_HEIGHT, LINE_OFFSET, NOTES_HEIGHT } from './placed-rows.ts';
import { MARGIN, type Column, type ColumnNote, type RowsTable, type TableRow } from './table.ts';

const GAP = 3;
const QUIET = { fill: '--text-2' };
const MARK = { fill: '--text', stroke: '--surface', 'stroke-width': 1.25 };
const SHORE = { stroke: '--text-3', 'stroke-dasharray': '6 4', 'data-shore': '' };
const CROWN = 'M1 5L0-4l4 3 3-5 3 5 4-3-1 9z';

/** Whether a note marks the left edge of its column, rather than the whole column. */
const isEdge = (kind: ColumnNote['kind']): boolean => kind === 'diverge' || kind === 'behind';

/** The parts of the picture, from back to front. */
export type RowsLayers = Record<'ground' | 'cells' | 'head' | 'marks', SvgLayer[]>;

/** @param top the picture's top edge, px */
export function drawRows(table: RowsTable, top = 0): RowsLayers {
  const { rows, columns, isLog, isThin } = table;
  const labels = columns.flatMap(({ values, cells }) => [
    ...(isLog ? [] : values),
    ...cells.map((c) => c?.label ?? ''),
  ]);
  const abridge = abridger(labels);
  const layer = (name: string, y: number, markup: string): SvgLayer => [
    `rows ${name}`,
    y + markup,
    () => translated(0, top + y, markup),
  ];
  const gap = isThin ? (rows[0]!.height < 14 ? 1 : 2) : 4;
  const cells = columns.flatMap(({ from, to, x, width, cells }, place) =>
    cells.flatMap((cell, i): SvgLayer[] => {
      if (cell === null) return [];
      const { node, y, height } = rows[i]!;
      const text = cellText(cell, width - GAP, height - gap, isThin && isLog, abridge);
      const data = {
        transform: `translate(${x} ${top + y + gap / 2})`,
        'data-log-cell': from === to ? `${node}:${from}` : undefined,
        'data-state': cell.state,
        'data-rank': cell.rank || undefined,
        'data-outlined': cell.isOutlined ? '' : undefined,
        'data-repeat': cell.isRepeat ? '' : undefined,
      };
      const draw = (): string => element('g', data, drawCell(cell, text, width - GAP, height - gap));
      return [[`rows cell ${node} ${place}`, JSON.stringify([data, cell, text, width, height]), draw]];
    }),
  );
  const height = HEAD_HEIGHT - NOTES_HEIGHT - GAP;
  const headings = columns.map((column, place) => {
    const { from, to, x, width, verdict, values } = column;
    const data = {
      transform: `translate(${x} 1)`,
      ...(from === to ? { 'data-column': from } : { 'data-fold': `${from}-${to}` }),
      'data-verdict': verdict,
      'data-chosen': values[0],
    };
    const markup = element('g', data, drawHeading(column, width - GAP, height, isLog ? null : abridge));
    return layer(`heading ${place}`, NOTES_HEIGHT, markup);
  });
  const [titleLeft, titleSize] = table.isNarrow ? [2, 12] : [table.nameLeft, 14];
  const title = line(titleLeft, height / 2 + 1, titleSize, { ...BOLD, fill: '--text' }, span(table.heading));
  const attempts = table.unfolded.map((one, place) => drawAttempts({ rows, gap, top }, one, place));
  const controls = drawLogControls(table, gap, top);
  return {
    ground: rows.map((row, i) => layer(`row ${row.node}`, row.y, drawRow(table, row, i, gap))),
    cells: [...cells, ...attempts.flatMap((one) => one.cells), ...controls.cells],
    head: [
      layer('title', NOTES_HEIGHT, title),
      ...headings,
      ...attempts.flatMap(({ head }) => head),
      ...controls.head,
      layer('notes', 0, drawNotes(table)),
    ],
    marks: [
      ...attempts.flatMap(({ marks }) => marks),
      layer('outlines', 0, drawOutlines(table)),
      ...controls.marks,
      ...rows.map((row) => layer(`marks ${row.node}`, row.y, drawMarks(table, row))),
    ],
  };
}

export function columnAt({ columns }: RowsTable, slot: number | null | undefined): Column | undefined {
  return columns.find(({ from, to }) => from === slot && to === slot);
}

/** The water, the server's name and status, and the parts of its log that have no cells. */
function drawRow(table: RowsTable, row: TableRow, index: number, gap: number): string {
  const { columns, notes, width, controls } = table;
  const { node, height, snapshot, forgotten } = row;
  const [y, size] = [height / 2, table.isNarrow ? 12 : clamp(height - 2, 12, 14)];
  const small = Math.max(12, size - 1);
  const band = (from: number, to: number, ...texts: string[]): string => {
    const runs: { x: number; width: number }[] = [];
    for (const column of columns) {
      if (column.to < from || column.to > to || column.cells[index] !== null) continue;
      // A note's outline would cut through the text of a band that went on across it.
      const isAtOutline = notes.some(
        ({ kind, slot }) => !isEdge(kind) && (slot === column.from || slot === column.from - 1),
      );
      const open = isAtOutline ? undefined : runs.at(-1);
      if (open !== undefined && open.x + open.width + GAP === column.x) open.width += column.width;
      else runs.push({ x: column.x, width: column.width - GAP });
    }
    const drawn = runs.map((run) => {
      const text = texts.find((one) => emsOf(one) * small + 6 <= run.width) ?? '…';
      const box = element('rect', { ...run, y: gap / 2, height: height - gap, rx: 4, fill: '--line' });
      return box + line(run.x + run.width / 2, y, small, { ...CENTRED, ...QUIET }, text);
    });
    return drawn.join('');
  };
  const unreported = row.memberStatus === null ? 'nothing reported' : 'no entries reported';
  return element(
    'g',
    { 'data-row': node, 'data-leading': row.leading ?? undefined, 'data-water': row.isOnWater ? '' : undefined },
    row.isOnWater ? element('rect', { y: -1, width, height: height + 2, fill: '--sea' }) : '',
    index > 0 && table.rows[index - 1]!.island !== row.island
      ? element('path', { d: `M0 -2.5H${width}`, ...SHORE })
      : '',
    controls === null ? drawName(table, row, size) : drawServer(table, row, index),
    row.isUnreported ? line(table.left + 8, y, size, QUIET, unreported) : '',
    // The snapshot may reach further, because a log keeps some of the entries that it covers.
    band(1, snapshot, `snapshot; log from ${snapshot + 1}`, 'snapshot'),
    band(snapshot + 1, forgotten, 'too old to show', 'too old'),
  );
}

function drawName({ isNarrow, nameLeft, left }: RowsTable, row: TableRow, size: number): string {
  const { up } = row;
  const y = row.height / 2;
  const room = (left - nameLeft - 2) / size;
  const isStacked = isNarrow && row.height >= 4 * LINE_OFFSET;
  const [name, status] = isNarrow
    ? [nameAndStatus({ ...row, status: '' }, room)[0], isStacked ? abridger([])(row.status, room) : '']
    : nameAndStatus(row, room);
  const offset = isNarrow && status !== '' ? LINE_OFFSET : 0;
  const indent = isNarrow ? 0 : Math.max(32, row.name === null ? 0 : 1.13 * size * emsOf(`${name} `));
  return [
    line(nameLeft, y - offset, size, { ...BOLD, fill: up ? '--text' : '--text-3' }, span(name)),
    line(nameLeft + indent, y + offset, size, { fill: up ? '--text-2' : '--danger' }, status),
    row.isApart && row.leading !== null && row.name === null
      ? translated(left - 20, y - offset, element('path', { d: CROWN, fill: '--text' }))
      : '',
  ].join('');
}

/** Returns a server's name, as on its disc, and its status, in `room` ems. A long name leaves only bad news. */
function nameAndStatus({ node, name, status, up, isApart }: TableRow, room: number): [string, string] {
  if (name === null) return [nameOf(node), status];
  const rest = !up || isApart || 1.13 * emsOf(`${name} `) + emsOf(status) <= room ? status : '';
  const ems = Math.max(1, (room - emsOf(rest && ` ${rest}`)) / 1.13);
  return [emsOf(name) <= ems ? name : (initialsOf(node) ?? abridger([])(name, ems)), rest];
}

/** Writes each note above its column, and each caption above its attempts. Notes that would overlap stand side by side. */
function drawNotes(table: RowsTable): string {
  const textAt = (slot: number): string =>
    table.notes.flatMap((note) => (note.slot === slot ? note.text : [])).join('; ');
  const placed = table.notes
    .filter((note, i, all) => all.findIndex(({ slot }) => slot === note.slot) === i)
    .map((note) => ({ ...note, text: textAt(note.slot) }))
    .flatMap((note) => {
      const column = columnAt(table, note.slot);
      const width = 12 * emsOf(note.text) + 14;
      return column === undefined ? [] : { ...note, width, x: column.x + (isEdge(note.kind) ? 0 : column.width / 2) };
    });
  const captions = table.unfolded.flatMap(({ slot, caption: text, columns }) => {
    const width = 12 * emsOf(text);
    return text === '' ? [] : { kind: 'caption' as const, slot, text, width, x: columns[0]!.x + width / 2 };
  });
  // The most important come first, and take the room.
  let room = table.width - MARGIN;
  const all = [...placed, ...captions].filter(({ width }) => (room -= width) >= 0).sort((a, b) => b.x - a.x);
  let [right, rest] = [table.width - MARGIN, all.reduce((sum, { width }) => sum + width, 0)];
  const texts = all.map(({ kind, slot, text, x, width }) => {
    const before = right;
    right = clamp(x - width / 2, (rest -= width), right - width);
    if (kind === 'caption') {
      // A rule ties the attempts to their slot's own column, unless a note stands there.
      const own = columnAt(table, slot)!;
      const [from, to] = [right + width + 2, Math.min(own.x + own.width - GAP, before - 6)];
      const rule = to > from ? element('path', { d: `M${from} 7.5H${to}`, stroke: '--line-strong' }) : '';
      return line(right, 7, 12, { ...QUIET, 'data-caption': slot }, span(text)) + rule;
    }
    const look = { ...CENTRED, fill: kind === 'violation' ? '--danger' : '--text' };
    return line(right + width / 2, 6, 13, { ...look, 'data-log-note': kind, 'data-index': slot }, span(text));
  });
  return texts.join('');
}

function drawOutlines(table: RowsTable): string {
  const [y, height] = [NOTES_HEIGHT - 0.5, table.height - NOTES_HEIGHT - 0.5];
  const outlines = table.notes.toReversed().map(({ kind, slot }) => {
    const column = columnAt(table, slot);
    if (column === undefined) return '';
    const x = column.x - GAP / 2;
    if (isEdge(kind)) return element('rect', { x: x - 1, y, width: 2, height, fill: '--text' });
    const look = kind === 'own' ? { stroke: '--text-2' } : { stroke: '--danger', 'stroke-width': 2 };
    return element('rect', { x, y, width: column.width, height, rx: 6, fill: 'none', ...look });
  });
  return outlines.join('');
}

/** The match index sits at the end of its entry, so that index 0 can be shown too. */
function drawMarks(table: RowsTable, { node, height, applied, match, next, windowEnd = 0 }: TableRow): string {
  const mark = (name: string, index: number | undefined, x: number, y: number, sign: string): string =>
    element('g', { [`data-log-${name}`]: node, 'data-index': index }, translated(x - GAP / 2, y, sign));
  const matched = match === 0 ? { x: table.left, width: 0 } : table.columns.find(({ to }) => to === match);
  const sent = columnAt(table, next);
  const open = table.columns.filter(({ from, to }) => from > applied && to <= windowEnd);
  const dotted = { stroke: '--text-2', 'stroke-width': 2, 'stroke-dasharray': '2 3' };
  return [
    ...open.map(({ x, width }) => element('path', { d: `M${x} ${height}h${width}`, ...dotted })),
    matched && mark('match', match, matched.x + matched.width, height / 2, element('circle', { r: 4.5, ...MARK })),
    sent && mark('next', next, sent.x + sent.width / 2, height, element('path', { d: 'M0-8l5 8h-10z', ...MARK })),
  ].join('');
}
