/** Finds room for a second tag at the smallest discs, which stand too close for one above each. Lengths are in px. */
import { isClient, type NodeId } from '#protocols/kit/protocol.ts';
import { clamp, overlaps, rectAround, type Point, type Rect } from './geometry.ts';
import type { StageLayout } from './layout.ts';
import { TAG } from './look.ts';
import { reachOf } from './plate.ts';

/** The middle of a tag, from its disc's centre, and the room for it. */
export type Spare = Point & { readonly width: number };

const WIDTHS = [40, 30, 23];
/** The directions to try, in twelfths of a turn from the top. */
const TURNS = [0, 3, 9, 2, 10, 1, 11, 4, 8];

const spares = new WeakMap<StageLayout, ReadonlyMap<NodeId, Spare>>();

/** A wider tag below one of the smallest discs would reach the neighbour's. */
export const smallTagWidth = (radius: number): number => 2.5 * radius + 2;

/** Returns the place of a server's second tag, unless its disc is larger or hemmed in. */
export function spareOf(layout: StageLayout, node: NodeId): Spare | undefined {
  if (layout.look.radius >= TAG.radiusMin) return undefined;
  if (!spares.has(layout)) spares.set(layout, findSpares(layout));
  return spares.get(layout)!.get(node);
}

function findSpares({ nodes, look: { radius }, width, islands }: StageLayout): Map<NodeId, Spare> {
  const servers = [...nodes].filter(([node]) => !isClient(node));
  const footY = radius - TAG.onRim + TAG.height / 2;
  const foot = { width: smallTagWidth(radius), height: TAG.height };
  const taken = servers.map(([, { x, y }]) => rectAround({ x, y: y + footY }, foot));
  taken.push(...islands.map(({ caption }) => caption));
  const spotsOf = (size: number): Spare[] =>
    TURNS.map((turn) => {
      const [x, y] = [Math.sin((turn * Math.PI) / 6), -Math.cos((turn * Math.PI) / 6)];
      const shift = (part: number, by: number) => Math.round(part * (radius - 1) + (clamp(2 * part, -1, 1) * by) / 2);
      return { x: shift(x, size), y: shift(y, TAG.height), width: size };
    }).concat({ x: 0, y: footY + TAG.height, width: size });
  const spots = WIDTHS.flatMap(spotsOf);
  const isFree = (rect: Rect, own: NodeId): boolean =>
    rect.left >= 0 &&
    rect.right <= width &&
    !taken.some((other) => overlaps(rect, other)) &&
    [...nodes].every(([node, { x, y }]) => {
      const distance = Math.hypot(x - clamp(x, rect.left, rect.right), y - clamp(y, rect.top, rect.bottom));
      return node === own || distance > reachOf(node, radius) + 1;
    });
  const choices = servers.map(([node, { x, y }]) => {
    const all = spots.map((spot) => ({
      spot,
      rect: rectAround({ x: x + spot.x, y: y + spot.y }, { ...spot, height: TAG.height }),
    }));
    return { node, free: all.filter(({ rect }) => isFree(rect, node)) };
  });
  const found = new Map<NodeId, Spare>();
  // The server with the fewest places chooses first, and leaves each of the others one if it can.
  while (choices.length > 0) {
    const { node, free } = choices.sort((a, b) => a.free.length - b.free.length).shift()!;
    const left = (other: (typeof choices)[number], rect: Rect) => other.free.filter((one) => !overlaps(one.rect, rect));
    const best = free.find(({ rect }) => choices.every((other) => left(other, rect).length > 0)) ?? free.at(-1);
    if (best === undefined) continue;
    found.set(node, best.spot);
    for (const other of choices) other.free = left(other, best.rect);
  }
  return found;
}
