/** Places the cause labels of lost packets where they cover no other text. Sizes are in px. */
import type { LossCause } from '#cluster/events/events.ts';
import type { RecentLoss } from '../../run/feed.ts';
import { isWithin, overlaps, squareAround, type Point, type Rect } from '#view/stage/layout/geometry.ts';

export interface LossLabel {
  readonly text: string;
  readonly box: Rect;
}

interface Space {
  /** The font size. */
  readonly type: number;
  /** The distance from the centre of the fragments to the label. */
  readonly gap: number;
  /** `room` is the allowed area, and `taken` the rectangles to avoid. */
  readonly room: Rect;
  readonly taken: readonly Rect[];
}

/** Only the newest losses get a label; more would be unreadable. */
const NAMED_MAX = 3;
const TRIED_MAX = 24;
/** Average character width and line height, in em. */
const LETTER = 0.58;
const LINE = 1.3;
/** The radius of the fragments, as a fraction of `gap`. */
const PIECES = 0.65;
/** The candidate directions from the fragments to the label, best first. */
const sides = [
  [0, -1],
  [0, 1],
  [1, 0],
  [-1, 0],
  [1, -1],
  [-1, -1],
  [1, 1],
  [-1, 1],
] as const;

/** A cut needs no label: its cross stands at the shore, or in the gap of the link. */
const words: Record<Exclude<LossCause, 'cut'>, string> = {
  loss: 'lost',
  dead: 'node down',
  corrupt: 'wrong checksum',
  queue: 'queue full',
  dropped: 'dropped',
  broken: 'connection broke',
};

/** @returns a label for each loss, in the same order; `undefined` where none fits */
export function placeLossLabels(
  losses: readonly RecentLoss[],
  places: readonly Point[],
  space: Space,
): (LossLabel | undefined)[] {
  const causes: (LossLabel | undefined)[] = [];
  const written: Rect[] = [];
  const pieces = places.map((place) => squareAround(place, PIECES * space.gap));
  for (let n = losses.length - 1; n >= Math.max(0, losses.length - TRIED_MAX) && written.length < NAMED_MAX; n--) {
    const { cause } = losses[n]!;
    if (cause === 'cut') continue;
    const text = words[cause];
    const box = boxFor(text, places[n]!, space);
    // Drop a label that overlaps a newer one or other fragments. Moving it to another side would make it jump.
    if (
      box === undefined ||
      written.some((other) => overlaps(box, other, 2)) ||
      pieces.some((other) => overlaps(box, other))
    )
      continue;
    written.push(box);
    causes[n] = { text, box };
  }
  return causes;
}

function boxFor(text: string, at: Point, { type, gap, room, taken }: Space): Rect | undefined {
  const [width, height] = [text.length * LETTER * type, LINE * type];
  const boxes = sides.map(([across, down]): Rect => {
    const x = at.x + across * (width / 2 + (down === 0 ? gap : 0));
    const y = at.y + down * (height / 2 + gap);
    return { left: x - width / 2, top: y - height / 2, right: x + width / 2, bottom: y + height / 2 };
  });
  const isInRoom = ({ left, top, right, bottom }: Rect): boolean =>
    isWithin(room, { x: left, y: top }) && isWithin(room, { x: right, y: bottom });
  return boxes.find((box) => isInRoom(box) && !taken.some((other) => overlaps(box, other)));
}
