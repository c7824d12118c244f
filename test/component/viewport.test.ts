import { describe, expect, it } from 'vitest';
import * as chart from '../../renderer/chart/stretch.ts';
import {
  boundsOf,
  ownScale,
  scaleMin,
  SCALE_FIRST,
  SCALE_MAX,
  slotAt,
  slotsIn,
  xOf,
  type Extent,
  type Viewport,
} from '../../renderer/panels/slots/viewport.ts';

const WIDTH = 600;
const followEnd = (log: Extent, scale: number): Viewport => ({
  ...chart.endOf(boundsOf(log, WIDTH), scale),
  width: WIDTH,
});
const lookAt = (place: number, log: Extent, scale: number): Viewport => ({
  ...chart.from(boundsOf(log, WIDTH), place, scale),
  width: WIDTH,
});
const isAtEnd = (view: Viewport, log: Extent): boolean => chart.isAtEnd(boundsOf(log, WIDTH), view, 0.5);
const zoomed = (view: Viewport, log: Extent, scale: number, x: number): Viewport => ({
  ...chart.zoomed(boundsOf(log, WIDTH), view, scale, x),
  width: WIDTH,
});

const extent = { latest: 5000, ahead: 5008 };

describe('what is in sight of a log', () => {
  it('begins at the left, and moves only once the room is full', () => {
    const short = followEnd({ latest: 10, ahead: 0 }, 10);
    expect(short.from).toBe(1);
    expect(followEnd({ latest: 60, ahead: 0 }, 10).from).toBe(1);
    expect(followEnd({ latest: 61, ahead: 0 }, 10).from).toBe(2);
  });

  it('leaves room for the window of the leader, but never much', () => {
    expect(xOf(followEnd(extent, 10), 5009)).toBe(600);
    const wide = followEnd({ latest: 5000, ahead: 6000 }, 10);
    expect(xOf(wide, 5001)).toBeCloseTo(420);
  });

  it('never shows what is before the first slot or after the last', () => {
    expect(lookAt(-50, extent, 10).from).toBe(1);
    expect(lookAt(9999, extent, 10)).toEqual(followEnd(extent, 10));
    expect(isAtEnd(lookAt(9999, extent, 10), extent)).toBe(true);
    expect(isAtEnd(lookAt(4000, extent, 10), extent)).toBe(false);
  });

  it('tells slots from places and back', () => {
    const view = lookAt(100, extent, 10);
    expect(slotAt(view, xOf(view, 130) + 5)).toBe(130);
    expect(slotsIn(view)).toEqual({ first: 100, last: 159 });
  });

  it('zooms around the place under the pointer, from one slot to all of them', () => {
    const view = lookAt(1000, extent, 10);
    const nearer = zoomed(view, extent, 20, 300);
    expect(slotAt(nearer, 300)).toBe(slotAt(view, 300));
    expect(zoomed(view, extent, 1e9, 300).scale).toBe(SCALE_MAX);
    const all = zoomed(view, extent, 0, 300);
    expect(all.scale).toBe(scaleMin(extent, WIDTH));
    expect(slotsIn(all)).toEqual({ first: 1, last: 5008 });
    expect(chart.scaleWithin(boundsOf({ latest: 3, ahead: 0 }, WIDTH), 0)).toBe(SCALE_FIRST);
  });

  it('is wide enough to read while there is little of it, and changes seldom', () => {
    const scales = Array.from({ length: 200 }, (_, i) => ownScale({ latest: i + 1, ahead: 0 }, WIDTH));
    expect(scales[0]).toBe(WIDTH / 8);
    expect(scales.at(-1)).toBe(SCALE_FIRST);
    expect(new Set(scales).size).toBeLessThan(8);
    scales.forEach((scale, i) =>
      expect(followEnd({ latest: i + 1, ahead: 0 }, scale).from === 1 || scale === SCALE_FIRST).toBe(true),
    );
    expect(ownScale({ latest: 4, ahead: 20 }, WIDTH)).toBe(WIDTH / 24);
  });

  it.each([
    [14, 5],
    [40, 2],
    [1, 100],
    [0.1, 1000],
  ])('has numbers at %d pixels a slot every %d slots', (scale, every) =>
    expect(chart.tickEvery(scale, 56)).toBe(every),
  );
});
