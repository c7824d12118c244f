/**
 * The bounds and initial scale of the history chart. Lengths are in CSS pixels, and positions are in the picture's
 * unit.
 */
import type { HistoryPicture } from '#view/history/layout.ts';
import * as pictureView from '#view/history/view.ts';
import { clampScale, type ChartBounds } from '../../chart/chart-viewport.ts';

/** The initial width of the median bar, px. */
const INITIAL_BAR_WIDTH_PX = 96;
/** Limits of the lane height, px. */
const LANE = { min: 28, max: 34 } as const;
/** The maximum zoom, in pixels per µs on a time axis and in pixels per event on an axis of event numbers. */
const SCALE_MAX = { time: 1, number: 400 } as const;
/** The fraction of the width left empty at the end. */
const END_MARGIN = 0.06;

export function boundsOf({ from, to, axis }: HistoryPicture, width: number): ChartBounds {
  const room = Math.max(1, width - pictureView.NAMES);
  const scaleMin = (room * (1 - END_MARGIN)) / Math.max(1, to - from);
  return {
    first: from,
    end: (scale) => to + (END_MARGIN * room) / scale,
    scaleMin,
    scaleMax: Math.max(scaleMin, SCALE_MAX[axis]),
    room,
  };
}

export function initialScale(picture: HistoryPicture, width: number): number {
  const lengths = picture.bars
    .filter(({ open }) => !open)
    .map(({ from, to }) => to - from)
    .sort((a, b) => a - b);
  const median = lengths[Math.floor(lengths.length / 2)] ?? 0;
  return clampScale(boundsOf(picture, width), median <= 0 ? 0 : INITIAL_BAR_WIDTH_PX / median);
}

export function laneHeightIn(picture: HistoryPicture, height: number): number {
  const room = height - pictureView.headHeight(picture) - 6;
  return Math.max(LANE.min, Math.min(LANE.max, Math.floor(room / Math.max(1, picture.lanes.length))));
}
