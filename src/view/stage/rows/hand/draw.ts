/** Draws what the rows of a replicated log gain By hand, as SVG. */
import { clamp } from '../../layout/geometry.ts';
import { BOLD, CENTRED, control, element, line, span, type Attributes, type SvgLayer } from '../../svg/markup.ts';
import { drawButton, TINT } from '../draw-cell.ts';
import { abridger, emsOf } from '../labels.ts';
import { HEAD_HEIGHT, LINE_OFFSET, NOTES_HEIGHT } from '../placed-rows.ts';
import type { RowsTable, TableRow } from '../table.ts';
import { CONTROL_COLUMNS, type LogControls } from './log-controls.ts';
import type { VoteCell } from './votes.ts';

const GAP = 3;
const HEADING_HEIGHT = HEAD_HEIGHT - NOTES_HEIGHT - GAP;
const SIGNS = { copy: 'M0-3v6M-2.5.5L0 3l2.5-2.5', confirm: 'M-3 0l2 2.5L3-2' };
const CHANGES = { appended: '--text', overwritten: '--danger', removed: '--danger', committed: '--text-3' };

interface Box {
  readonly width: number;
  readonly height: number;
}

/** Writes the longest of the texts that fits, in the middle of the box's height. */
function fitted(x: number, { width, height }: Box, texts: readonly string[], look: Attributes): string {
  const text = texts.find((one) => 12 * emsOf(one) <= width) ?? texts.at(-1)!;
  return line(x, height / 2, height >= 16 && 13 * emsOf(text) <= width ? 13 : 12, look, span(text));
}

/** A server's name, role and rank, with a bar beside the server for which clicks act. */
export function drawServer({ controls, isNarrow, nameLeft }: RowsTable, row: TableRow, index: number): string {
  const { acting, statusLeft, left, rows } = controls!;
  const { node, up, height } = row;
  const { name, status, rank } = rows[index]!;
  const bar = {
    x: Math.max(1, nameLeft - 12),
    y: 2,
    width: 4,
    height: height - 4,
    rx: 2,
    fill: '--text',
    'data-acting': node,
  };
  const ink = !up ? '--danger' : node === acting ? '--text' : '--text-2';
  const y = height / 2 - (isNarrow ? LINE_OFFSET : 0);
  const named =
    (node === acting ? element('rect', bar) : '') +
    line(
      nameLeft,
      y,
      isNarrow ? 12 : clamp(height - 2, 12, 14),
      { ...BOLD, fill: up ? '--text' : '--text-3' },
      span(name),
    );
  if (!isNarrow) return named + fitted(statusLeft, { width: left - statusLeft - 6, height }, status, { fill: ink });
  const number = rank.find((one) => 12 * emsOf(one) <= left - statusLeft) ?? rank.at(-1) ?? '';
  const role = abridger([])(status.at(-1)!, (left - nameLeft) / 12);
  return (
    named +
    line(statusLeft, y, 12, { fill: ink }, span(number)) +
    line(nameLeft, height / 2 + LINE_OFFSET, 12, { fill: ink }, span(role))
  );
}

/** @param gap the space between two rows' cells @param top the picture's top edge */
export function drawLogControls(
  table: RowsTable,
  gap: number,
  top: number,
): Record<'cells' | 'head' | 'marks', SvgLayer[]> {
  const { controls, rows, columns } = table;
  if (controls === null) return { cells: [], head: [], marks: [] };
  const { hue } = controls;
  const layer = (name: string, data: Attributes, x: number, y: number, markup: string): SvgLayer[] => {
    const drawn = element('g', { transform: `translate(${x} ${top + y})`, ...data }, markup);
    return markup === '' ? [] : [[`controls ${name}`, drawn, () => drawn]];
  };
  const entries = rows.flatMap((row, i) =>
    columns.flatMap(({ from, to, x, width, cells }, place) => {
      if (from < to || from <= Math.max(row.snapshot, row.forgotten)) return [];
      const box = { width: width - GAP, height: row.height - gap };
      const { label = '', isInReach = false, confirms = false } = controls.entry(row, from) ?? {};
      const isEmpty = cells[i] === null;
      const isButton = isEmpty && 12 * emsOf(label) + 6 <= box.width;
      const offered = label && (isButton ? drawButton(box, label, isInReach) : drawSign(box, confirms, isEmpty));
      const data = { 'data-log-control': label ? `${row.node}:${from}` : undefined, 'data-offer': label || undefined };
      return layer(`entry ${row.node} ${place}`, data, x, row.y + gap / 2, (isEmpty ? drawBlank(box) : '') + offered);
    }),
  );
  const buttons = rows.flatMap(({ node, y, height }, i) =>
    CONTROL_COLUMNS.flatMap((kind) => {
      const { x, width } = controls.columns[kind];
      const box = { width: width - GAP, height: height - gap };
      const { answer, [kind]: own } = controls.rows[i]!;
      const isVote = kind === 'vote';
      const markup = (isVote ? drawAnswer(box, answer, hue) : '') + (own.label && drawButton(box, own.label, true));
      const data = { 'data-log-control': `${node}:${kind}`, 'data-answer': isVote ? answer?.state : undefined };
      return layer(`${kind} ${node}`, data, x, y + gap / 2, markup);
    }),
  );
  const marks = controls.changes.flatMap(({ node, slot, kind }) => {
    const column = columns.find(({ from, to }) => from === slot && to === slot);
    const row = rows.find((one) => one.node === node);
    if (column === undefined || row === undefined || slot <= row.snapshot) return [];
    // The frame stands outside the cell, whose own outline says whether the entry is committed.
    const frame = {
      x: -GAP / 2,
      y: -gap / 2,
      width: column.width,
      height: row.height,
      rx: Math.min(6, row.height / 4),
    };
    const markup = element('rect', { ...frame, fill: 'none', stroke: CHANGES[kind], 'stroke-width': 1.75 });
    return layer(
      `change ${node} ${slot}`,
      { 'data-change': `${node}:${slot}:${kind}` },
      column.x,
      row.y + gap / 2,
      markup,
    );
  });
  const head = layer('heading', { 'data-votes-heading': '' }, 0, NOTES_HEIGHT + 1, drawHeadings(controls, hue));
  return { cells: [...entries, ...buttons], head, marks };
}

function drawHeadings({ columns: { vote, stand }, heading }: LogControls, hue: string): string {
  const [width, height] = [vote.width - GAP, HEADING_HEIGHT];
  return (
    element('rect', { x: vote.x, width, height, rx: 5, fill: '--sunken' }) +
    fitted(vote.x + width / 2, { width: 0.93 * width, height }, heading, {
      ...CENTRED,
      ...BOLD,
      fill: hue,
      color: hue,
    }) +
    control(line(stand.x + (stand.width - GAP) / 2, height / 2, 13, { ...CENTRED, fill: '--text-2' }, 'Election'))
  );
}

function rounded({ width, height }: Box): Attributes {
  return { x: 0.5, y: 0.5, width: width - 1, height: height - 1, rx: Math.min(5, height / 4) };
}

/** An empty place, which leads the eye from a server's name to its buttons. */
const drawBlank = (box: Box): string => element('rect', { ...rounded(box), fill: '--sunken', 'fill-opacity': 0.45 });

/** Stands for a button where there is no room for one. On an entry, it keeps to the corner. */
function drawSign({ width, height }: Box, confirms: boolean, isEmpty: boolean): string {
  const [x, y] = isEmpty ? [width / 2, height / 2] : [width - 6, height - 6];
  const transform = `translate(${x} ${y})`;
  const d = confirms ? SIGNS.confirm : SIGNS.copy;
  return control(
    element('circle', { transform, r: 6, fill: '--surface', stroke: '--text-3' }) +
      element('path', { transform, d, fill: 'none', stroke: '--text', 'stroke-width': 1.25 }),
  );
}

function drawAnswer(box: Box, answer: VoteCell | null, hue: string): string {
  if (answer === null || answer.state === 'unasked') return drawBlank(box);
  const { state, texts } = answer;
  const words = (look: Attributes): string =>
    fitted(box.width / 2, { ...box, width: box.width - 6 }, texts, { ...CENTRED, ...look });
  if (state !== 'voted' && state !== 'pre-voted')
    return drawBlank(box) + words({ fill: state === 'refused' ? '--danger' : '--text-2' });
  const look =
    state === 'voted'
      ? { fill: hue, 'fill-opacity': TINT }
      : { fill: '--surface', stroke: hue, 'stroke-dasharray': '4 3' };
  return element('rect', { ...rounded(box), ...look }) + words({ fill: hue, color: hue });
}
