import { expect, it } from 'vitest';
import {
  viewportAtEnd,
  viewportFrom,
  isAtEnd,
  zoomViewport,
  type ChartBounds,
} from '#renderer/chart/chart-viewport.ts';

const upTo = (end: number): ChartBounds => ({ first: 1, end: () => end, scaleMin: 0.1, scaleMax: 120, room: 600 });
const long = upTo(5001);

it('a chart begins at the left, and moves only once it is full', () => {
  expect([11, 61, 62].map((end) => viewportAtEnd(upTo(end), 10).from)).toEqual([1, 1, 2]);
});

it('a chart shows nothing before its start or after its end', () => {
  expect(viewportFrom(long, -50, 10).from).toBe(1);
  expect(viewportFrom(long, 9999, 10)).toEqual(viewportAtEnd(long, 10));
  expect([4000, 9999].map((place) => isAtEnd(long, viewportFrom(long, place, 10), 0.5))).toEqual([false, true]);
});

it('a chart zooms around the pointer, within its limits', () => {
  const view = viewportFrom(long, 1000, 10);
  expect(zoomViewport(long, view, 20, 300)).toEqual({ from: 1015, scale: 20 });
  expect(zoomViewport(long, view, 1e9, 300).scale).toBe(120);
  expect(zoomViewport(long, view, 0, 300)).toEqual({ from: 1, scale: 0.1 });
});
