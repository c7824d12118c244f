/** Places what stands on the water: the islands' captions, and the button that heals the partition. Sizes are in px. */
import { clamp, middleOf, overlaps, rectAround, type Point, type Rect } from './geometry.ts';
import type { NodeLook } from './look.ts';

export const HEAL_SIZE = { width: 60, height: 30 };
const CAPTION_GAP = 6;
/** How far the middle of *Heal* stays from the right edge, to clear the footer's buttons. */
const FOOTER_BUTTONS = 216;
/** The widest caption, in font sizes. */
const CAPTION_EMS = 36;

export function captionHeight({ lineHeight }: NodeLook): number {
  return lineHeight + 12;
}

/** Returns the strip under each island that its caption may fill. It is wider than the island if there is room. */
export function captionsUnder(boxes: readonly Rect[], look: NodeLook, room: Rect, heal: Point | null): Rect[] {
  const stripOf = ({ bottom }: Rect): Rect => ({ ...room, top: bottom, bottom: bottom + captionHeight(look) });
  const obstacles = heal === null ? boxes : [...boxes, rectAround(heal, HEAL_SIZE)];
  return boxes.map((box) => {
    const strip = stripOf(box);
    const { x } = middleOf(box);
    const limits = [
      ...obstacles.filter((other) => overlaps(strip, other)).flatMap(({ left, right }) => [left, right]),
      ...boxes
        .filter((other) => other !== box && overlaps(strip, stripOf(other)))
        .map((other) => (x + middleOf(other).x) / 2),
    ];
    const reach = Math.min((CAPTION_EMS * look.fontSize) / 2, ...limits.map((at) => Math.abs(at - x) - CAPTION_GAP));
    return { ...strip, left: Math.max(room.left, x - reach), right: Math.min(room.right, x + reach) };
  });
}

/** Returns the spot for *Heal* under the islands: in the middle, as far as the footer's buttons allow. */
export function spotInFooter({ width, height }: { readonly width: number; readonly height: number }): Point {
  return { x: clamp(width - FOOTER_BUTTONS, width / 3, width / 2), y: height - HEAL_SIZE.height / 2 };
}

/** Returns the spot beside a single island, for the button that heals its cuts. It avoids `cards` if it can. */
export function spotBeside(box: Rect, look: NodeLook, room: Rect, cards: readonly Rect[]): Point {
  const [out, { y }] = [HEAL_SIZE.width / 2 + 3 * CAPTION_GAP, middleOf(box)];
  const isFree = (spot: Point): boolean => {
    const button = rectAround(spot, HEAL_SIZE);
    return button.left >= room.left && button.right <= room.right && !cards.some((card) => overlaps(card, button));
  };
  const corner = { x: box.right - HEAL_SIZE.width / 2, y: box.bottom + captionHeight(look) / 2 };
  return [box.right + out, box.left - out].map((x) => ({ x, y })).find(isFree) ?? corner;
}

/** Returns the free spot between two islands that is nearest to the middle of the room; `null` if there is none. */
export function spotBetween(boxes: readonly Rect[], look: NodeLook, room: Rect): Point | null {
  const plots = boxes.map((box) => ({ ...box, bottom: box.bottom + captionHeight(look) }));
  const between = (a: Rect, b: Rect): Point => ({
    x: (Math.max(a.left, b.left) + Math.min(a.right, b.right)) / 2,
    y: (Math.max(a.top, b.top) + Math.min(a.bottom, b.bottom)) / 2,
  });
  const middle = middleOf(room);
  const distance = ({ x, y }: Point): number => Math.hypot(x - middle.x, y - middle.y);
  const spotsOf = (rects: readonly Rect[]): Point[] =>
    rects.flatMap((a, i) => rects.slice(0, i).map((b) => between(a, b))).sort((a, b) => distance(a) - distance(b));
  const isFree = (spot: Point): boolean =>
    !plots.some((plot) => overlaps(plot, rectAround(spot, HEAL_SIZE), 2 * CAPTION_GAP));
  return [...spotsOf(boxes), ...spotsOf(plots)].find(isFree) ?? null;
}
