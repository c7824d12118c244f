/** Draws a packet's delays on a TCP connection: a cross for each lost transmission, and a dotted line for each wait. */
import { isTransmissionLoss } from '#cluster/network/tcp/events.ts';
import type { Shape } from '../shapes.ts';
import type { Flight } from './trace.ts';
import { waitLinesOf, xOf, yOf, type DiagramView } from './view.ts';

export const CROSS = 'M-3.5 -3.5L3.5 3.5M-3.5 3.5L3.5 -3.5';

/** @param now virtual time, µs */
export function drawWaits(view: DiagramView, flight: Flight, now: number, stroke: string, opacity: number): Shape[] {
  const [top, bottom] = [yOf(view, flight.from)!, yOf(view, flight.to)!];
  const shapes = waitLinesOf(view, flight, now).map(([a, b]): Shape => ({
    type: 'line',
    points: [
      [a.x, a.y],
      [b.x, b.y],
    ],
    stroke,
    width: 1.5,
    opacity,
    dash: 2,
  }));
  for (const { cause, departedAt, at, progress } of flight.waits ?? []) {
    if (!isTransmissionLoss(cause)) continue;
    const [x, y] = [xOf(view, at), top + (bottom - top) * progress];
    shapes.push(
      {
        type: 'line',
        points: [
          [xOf(view, departedAt), top],
          [x, y],
        ],
        stroke,
        width: 1,
        opacity,
      },
      { type: 'path', path: CROSS, x, y, stroke, strokeWidth: 1.75, opacity },
    );
  }
  return shapes;
}
