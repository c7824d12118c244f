import { nodeList } from '#protocols/kit/face/listing.ts';
import { cutOff } from '#cluster/network/topology.ts';
import { momentText, tickText } from '#util/format.ts';
import { NO_STEPS, placeOfStep, type StepHistory } from '#cluster/world/place.ts';
import { fitted, textWidth, type Shape } from '../shapes.ts';
import { NEUTRAL_INK, termInk } from '../inks.ts';
import type { DiagramDrawing } from './drawn.ts';
import type { Flight } from './trace.ts';
import { AXIS, TEXT, namesWidth, timesIn, xOf, yOf, type DiagramView } from './view.ts';

const TICK_GAP = 96;
/** The least width of a density column, px. Columns widen with the number of lanes, to bound the number of bars. */
const COLUMN = 3;
const COLUMN_PER_LANE = 0.5;

/** Numbers the steps that were played By hand at a time (µs), and draws a line between each two. */
function drawSteps(view: DiagramView, record: StepHistory, at: number): Shape[] {
  const shapes: Shape[] = [];
  // An event stands at the end of its gap, so steps meet in the middle of one.
  const edgeAt = (seq: number): number => xOf(view, at, seq) + (view.axis!.gapUs * view.scale) / 2;
  let free = namesWidth();
  for (const [index, { seq, end }] of record.steps.entries()) {
    if (end === null || placeOfStep(record, index + 1)!.at !== at) continue;
    const [left, right] = [Math.max(namesWidth(), edgeAt(seq)), Math.min(view.width, edgeAt(end - 1))];
    const [full, x] = [`step ${index + 1}`, (left + right) / 2];
    const text = textWidth(full, TEXT) + 4 <= right - left ? full : String(index + 1);
    const half = textWidth(text, TEXT) / 2 + 2;
    if (right <= left || x - half < free || x + half > view.width) continue;
    free = x + half;
    shapes.push(
      {
        type: 'line',
        points: [
          [left, AXIS - 3],
          [left, view.height],
        ],
        stroke: '--line',
        width: 1,
      },
      { type: 'text', x, y: AXIS / 2, text, ink: '--text-2', size: TEXT, align: 'middle' },
    );
  }
  return shapes;
}

/** Draws the time axis, with ticks at 1, 2 or 5 times a power of ten µs. */
export function drawTicks({ view, now, record = NO_STEPS }: DiagramDrawing): Shape[] {
  const least = TICK_GAP / view.scale;
  const power = 10 ** Math.floor(Math.log10(least));
  const step = Math.max(
    1,
    [1, 2, 5, 10].map((one) => one * power).find((one) => one >= least)!,
  );
  const shapes: Shape[] = [];
  const [from, until] = timesIn(view);
  for (const at of view.axis?.stillTimes(from, until) ?? []) {
    const [left, right] = [Math.max(namesWidth(), xOf(view, at)), Math.min(view.width, xOf(view, at, Infinity))];
    const text = `in order, all at ${momentText(at)}`;
    shapes.push({
      type: 'rect',
      x: left,
      y: AXIS - 3,
      width: Math.max(0, right - left),
      height: 2,
      fill: '--line-strong',
    });
    const steps = drawSteps(view, record, at);
    shapes.push(...steps);
    if (steps.length === 0 && textWidth(text, TEXT) + TICK_GAP < right - left)
      shapes.push({
        type: 'text',
        x: (left + right) / 2,
        y: AXIS / 2,
        text,
        ink: '--text-2',
        size: TEXT,
        align: 'middle',
      });
  }
  for (let at = Math.max(0, Math.ceil(from / step) * step); xOf(view, at) < view.width; at += step) {
    if (at > now && view.axis?.isStill(now)) break;
    const x = xOf(view, at);
    const text = tickText(at, step);
    const half = textWidth(text, TEXT) / 2;
    shapes.push({
      type: 'line',
      points: [
        [x, AXIS],
        [x, view.height],
      ],
      stroke: '--line',
      width: 1,
    });
    if (x - half > namesWidth() && x + half < view.width)
      shapes.push({ type: 'text', x, y: AXIS / 2, text, ink: '--text-2', size: TEXT, align: 'middle' });
    else if (x - half <= namesWidth())
      shapes.push({ type: 'text', x: namesWidth(), y: AXIS / 2, text, ink: '--text-2', size: TEXT });
  }
  return shapes;
}

export function drawPartitions({ trace, view }: DiagramDrawing): Shape[] {
  return trace.partitions.flatMap(({ at, seq, groups }, i): Shape[] => {
    const from = Math.max(namesWidth(), xOf(view, at, seq));
    const to = Math.min(view.width, xOf(view, trace.partitions[i + 1]?.at ?? Infinity, trace.partitions[i + 1]?.seq));
    if (groups.length < 2 || to <= from || from >= view.width) return [];
    return cutOff(groups).flatMap((group) => {
      const lanes = group.filter((node) => view.lanes.includes(node));
      const text = `${nodeList(lanes)} ${lanes.length === 1 ? 'is' : 'are'} cut off`;
      return lanes.flatMap((node, row): Shape[] => {
        const top = yOf(view, node)! - view.laneHeight / 2;
        const shade: Shape = {
          type: 'rect',
          x: from,
          y: top + 1,
          width: to - from,
          height: view.laneHeight - 2,
          fill: '--accent-soft',
          opacity: 0.55,
        };
        const written = fitted(text, TEXT, to - from - 12);
        return row > 0 || written === '' || view.laneHeight < TEXT + 8
          ? [shade]
          : [shade, { type: 'text', x: from + 6, y: top + TEXT * 0.6, text: written, ink: '--text-2', size: TEXT }];
      });
    });
  });
}

export function drawLanes(drawn: DiagramDrawing): Shape[] {
  const { trace, view } = drawn;
  const shapes: Shape[] = [];
  for (const node of view.lanes) {
    const y = yOf(view, node)!;
    if (node === drawn.node)
      shapes.push({
        type: 'rect',
        x: namesWidth(),
        y: y - view.laneHeight / 2,
        width: view.width,
        height: view.laneHeight,
        fill: '--surface-2',
      });
    let from = namesWidth();
    for (const span of trace.spans) {
      if (span.node !== node || span.type !== 'down') continue;
      const [start, end] = [
        xOf(view, span.from, span.seq),
        span.until === null ? view.width : xOf(view, span.until, span.untilSeq),
      ];
      if (end < namesWidth() || start > view.width) continue;
      shapes.push(...lineOf(from, Math.max(namesWidth(), start), y));
      for (const x of [start, end])
        if (x > namesWidth() && x < view.width)
          shapes.push({
            type: 'line',
            points: [
              [x, y - 6],
              [x, y + 6],
            ],
            stroke: '--text-2',
            width: 1.5,
          });
      const text = fitted('down', TEXT, Math.min(end, view.width) - Math.max(start, namesWidth()) - 10);
      if (text !== '' && view.laneHeight >= 14)
        shapes.push({
          type: 'text',
          x: (Math.max(start, namesWidth()) + Math.min(end, view.width)) / 2,
          y,
          text,
          ink: '--text-2',
          size: TEXT,
          align: 'middle',
        });
      from = Math.max(namesWidth(), end);
    }
    shapes.push(...lineOf(from, view.width, y));
  }
  for (const { type, node, rank = null, from, seq, until, untilSeq } of trace.spans) {
    const y = yOf(view, node);
    const [start, end] = [
      Math.max(namesWidth(), xOf(view, from, seq)),
      Math.min(view.width, until === null ? xOf(view, drawn.now, Infinity) : xOf(view, until, untilSeq)),
    ];
    if (type === 'leads' && y !== null && end > start)
      shapes.push({
        type: 'line',
        points: [
          [start, y],
          [end, y],
        ],
        stroke: termInk(drawn.world, rank),
        width: 3.5,
      });
  }
  return shapes;
}

function lineOf(from: number, to: number, y: number): Shape[] {
  return to <= from
    ? []
    : [
        {
          type: 'line',
          points: [
            [from, y],
            [to, y],
          ],
          stroke: '--line-strong',
          width: 1.25,
        },
      ];
}

/** Draws each node's send rate, as bar height, for the time before the trace begins. */
export function drawOverview({ trace, view, overview }: DiagramDrawing): Shape[] {
  if (overview === null || (trace.from ?? 0) <= view.from) return [];
  const { stretches, at: end } = overview;
  const known = Math.min(view.width, xOf(view, trace.from ?? end));
  const inSight = stretches.flatMap(({ at, sent }, i) => {
    const until = stretches[i + 1]?.at ?? end;
    const [left, right] = [Math.max(namesWidth(), xOf(view, at)), Math.min(known, xOf(view, until))];
    return right <= left
      ? []
      : [{ left, right, rates: view.lanes.map((node) => sent[node]! / Math.max(1, until - at)) }];
  });
  const most = Math.max(...inSight.flatMap(({ rates }) => rates), Number.MIN_VALUE);
  return inSight.flatMap(({ left, right, rates }) =>
    rates.flatMap((rate, lane): Shape[] => {
      const node = view.lanes[lane]!;
      const height = Math.max(1.5, (view.laneHeight - 4) * Math.sqrt(rate / most));
      return rate === 0
        ? []
        : [
            {
              type: 'rect',
              x: left,
              y: yOf(view, node)! - height / 2,
              width: Math.max(0.75, right - left),
              height,
              fill: NEUTRAL_INK,
              opacity: 0.35,
            },
          ];
    }),
  );
}

export function drawDensity({ view }: DiagramDrawing, flights: readonly Flight[]): Shape[] {
  const width = Math.max(COLUMN, Math.ceil(COLUMN_PER_LANE * view.lanes.length));
  const columns = Math.ceil((view.width - namesWidth()) / width);
  const sent = new Uint32Array(columns * view.lanes.length);
  const lost = new Uint32Array(columns * view.lanes.length);
  const laneOf = new Map(view.lanes.map((node, lane) => [node, lane]));
  let most = 1;
  for (const { from, sentAt, sentSeq, fate } of flights) {
    const lane = laneOf.get(from);
    const column = Math.floor((xOf(view, sentAt, sentSeq) - namesWidth()) / width);
    if (lane === undefined || column < 0 || column >= columns) continue;
    const at = lane * columns + column;
    most = Math.max(most, ++sent[at]!);
    if (fate === 'lost') lost[at]!++;
  }
  const room = view.laneHeight - 4;
  const shapes: Shape[] = [];
  for (const [counts, ink] of [
    [sent, null],
    [lost, '--danger'],
  ] as const) {
    counts.forEach((count, at) => {
      if (count === 0) return;
      const node = view.lanes[Math.floor(at / columns)]!;
      const height = Math.max(1.5, room * Math.sqrt(count / most));
      shapes.push({
        type: 'rect',
        x: namesWidth() + (at % columns) * width,
        y: yOf(view, node)! - height / 2,
        width: width - 1,
        height,
        fill: ink ?? NEUTRAL_INK,
        opacity: ink === null ? 0.5 : 0.9,
      });
    });
  }
  return shapes;
}
