/** A diagram's viewport and coordinate conversions. Lengths are in px, times in virtual µs. */
import type { NodeId } from '#protocols/kit/protocol.ts';
import { shownNames, type Names } from '#util/names.ts';
import { textWidth } from '../shapes.ts';
import type { DiagramAxis } from './axis.ts';
import type { Flight } from './trace.ts';

export interface DiagramView {
  /** @default time alone */
  readonly axis?: DiagramAxis | undefined;
  /** The place on the axis at the left edge of the plot, right of the node names. */
  readonly from: number;
  /** Pixels per µs. */
  readonly scale: number;
  readonly width: number;
  readonly height: number;
  /** The vertical scroll offset. */
  readonly scroll: number;
  readonly laneHeight: number;
  readonly lanes: readonly NodeId[];
}

export interface DiagramPoint {
  readonly x: number;
  readonly y: number;
}

/** The size of all text, px. */
export const TEXT = 12;
const NAMES_WIDTH_MIN = 46;
/** The height of the axis. */
export const AXIS = 24;
/** The distance between a lane and the line of a waiting packet. */
const WAIT_ASIDE = 6;

/** The share of a gap, and of a lane, that the line of a packet covers while it waits to be delivered by hand. */
const STUB = 0.3;

const namesWidths = new WeakMap<Names, number>();

/** Returns the width of the column of names. Every point of a diagram needs it, so it is cached. */
export function namesWidth(): number {
  const names = shownNames();
  if (!namesWidths.has(names))
    namesWidths.set(
      names,
      Math.ceil(Math.max(NAMES_WIDTH_MIN, ...names.map((name) => 1.2 * textWidth(name, TEXT) + 14))),
    );
  return namesWidths.get(names)!;
}

/** @param seq the event, which tells simultaneous ones apart; `Infinity` for the end of the instant */
export function xOf({ from, scale, axis }: DiagramView, at: number, seq?: number): number {
  return namesWidth() + ((axis?.placeOf(at, seq) ?? at) - from) * scale;
}

/** Returns the virtual times at the two edges of the plot. */
export function timesIn({ from, scale, width, axis }: DiagramView): readonly [from: number, until: number] {
  const end = from + Math.max(0, width - namesWidth()) / scale;
  return axis === undefined ? [from, end] : [axis.timeAt(from), axis.timeAt(end)];
}

/** Whether a packet was sent while time stood still, and has not moved since. */
export function isUnmoved({ axis }: DiagramView, { fate, sentAt }: Flight, now: number): boolean {
  return fate === 'flying' && sentAt === now && axis?.isStill(now) === true;
}

/** Returns the y of the middle of a node's lane, or null if it has none. */
export function yOf({ lanes, laneHeight, scroll }: DiagramView, node: NodeId): number | null {
  const lane = lanes.indexOf(node);
  return lane < 0 ? null : AXIS + (lane + 0.5) * laneHeight - scroll;
}

/** Returns the end points of a packet's arrow at virtual time `now`, µs. */
export function arrowOf(view: DiagramView, flight: Flight, now: number): readonly [DiagramPoint, DiagramPoint] | null {
  const [top, bottom] = [yOf(view, flight.from), yOf(view, flight.to)];
  if (top === null || bottom === null || flight.from === flight.to) return null;
  const wait = flight.waits?.at(-1);
  const isWaiting = wait !== undefined && wait.resentAt === null;
  const sentAt = flight.resentAt ?? flight.sentAt;
  if (isWaiting && wait.cause !== 'order') {
    // The packet stays at its sender, so it has only a position.
    const [, end] = waitLinesOf(view, flight, now).at(-1)!;
    return [end, end];
  }
  const until = isWaiting ? Math.min(wait.due, flight.until) : flight.until;
  const start = { x: xOf(view, sentAt, flight.sentSeq), y: top };
  if (isUnmoved(view, flight, now)) {
    const reach = (STUB * view.laneHeight) / Math.abs(bottom - top);
    return [start, { x: start.x + 2 * reach * view.axis!.gapUs * view.scale, y: top + (bottom - top) * reach }];
  }
  const share =
    flight.fate === 'lost'
      ? flight.gone || (until === sentAt && (flight.cause === 'dropped' || view.axis?.isStill(until)) ? 0.5 : 0)
      : flight.fate === 'flying'
        ? Math.min(1, Math.max(0, (now - sentAt) / Math.max(1, until - sentAt)))
        : 1;
  const end = xOf(view, flight.fate === 'flying' ? Math.min(now, until) : until, flight.endSeq ?? Infinity);
  return [start, { x: Math.max(start.x, end), y: top + (bottom - top) * share }];
}

/** Returns a line for each time that a packet waited on its TCP connection, beside the lane where it waited. */
export function waitLinesOf(view: DiagramView, flight: Flight, now: number): (readonly [DiagramPoint, DiagramPoint])[] {
  if (flight.waits === undefined) return [];
  const [top, bottom] = [yOf(view, flight.from), yOf(view, flight.to)];
  if (top === null || bottom === null) return [];
  const aside = WAIT_ASIDE * Math.sign(bottom - top);
  return flight.waits.flatMap(({ cause, departedAt, due, resentAt }) => {
    const until = resentAt ?? (flight.fate === 'flying' ? now : flight.until);
    if (cause === 'order' && until <= due) return [];
    const [from, y] = cause === 'order' ? [due, bottom - aside] : [departedAt, top + aside];
    return [
      [
        { x: xOf(view, from), y },
        { x: xOf(view, Math.max(from, until)), y },
      ] as const,
    ];
  });
}

export function distanceToSegment({ x, y }: DiagramPoint, [a, b]: readonly [DiagramPoint, DiagramPoint]): number {
  const [dx, dy] = [b.x - a.x, b.y - a.y];
  const length = dx * dx + dy * dy;
  const share = length === 0 ? 0 : Math.max(0, Math.min(1, ((x - a.x) * dx + (y - a.y) * dy) / length));
  return Math.hypot(x - a.x - share * dx, y - a.y - share * dy);
}
