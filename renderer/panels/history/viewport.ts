/** What there is to see of a history. Pure; lengths in CSS pixels, places as in the picture. */
import { pictureView, type Picture } from '../../../src/contract/index.ts';
import { scaleWithin, type Bounds } from '../../chart/stretch.ts';

/** Half of the bars are so wide at first. */
const BAR_FIRST = 96;
/** Heights of a lane. */
const LANE = { min: 26, max: 34 } as const;
/** Most pixels for a µs, or between two numbers. */
const SCALE_MAX = { time: 1, number: 400 } as const;
/** Share of the room that is left free at the end. */
const AHEAD = 0.06;

export function boundsOf({ from, to, axis }: Picture, width: number): Bounds {
  const room = Math.max(1, width - pictureView.NAMES);
  // All of it fits.
  const scaleMin = (room * (1 - AHEAD)) / Math.max(1, to - from);
  return {
    first: from,
    end: (scale) => to + (AHEAD * room) / scale,
    scaleMin,
    scaleMax: Math.max(scaleMin, SCALE_MAX[axis]),
    room,
  };
}

/** The scale to begin with. */
export function scaleFirst(picture: Picture, width: number): number {
  const lengths = picture.bars
    .filter(({ open }) => !open)
    .map(({ from, to }) => to - from)
    .sort((a, b) => a - b);
  const median = lengths[Math.floor(lengths.length / 2)] ?? 0;
  return scaleWithin(boundsOf(picture, width), median <= 0 ? 0 : BAR_FIRST / median);
}

export function laneHeightIn(picture: Picture, height: number): number {
  const room = height - pictureView.headHeight(picture) - 6;
  return Math.max(LANE.min, Math.min(LANE.max, Math.floor(room / Math.max(1, picture.lanes.length))));
}
