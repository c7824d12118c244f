/** Finds room for a second tag at the smallest discs, which stand too close for one above each. Lengths are in px. */
import { isClient, type NodeId } from '#protocols/kit/protocol.ts';
import { clamp, overlaps, rectAround, type Point, type Rect } from './geometry.ts';
import type { StageLayout } from './layout.ts';
import { TAG } from './look.ts';
import { reachOf } from './plate.ts';

export const SPARE = { width: 40, height: TAG.height };
/** The directions to try, in twelfths of a turn from the top. */
const TURNS = [0, 3, 9, 2, 10, 1, 11, 4, 8];

const spares = new WeakMap<StageLayout, ReadonlyMap<NodeId, Point>>();

/** A wider tag below one of the smallest discs would reach the neighbour's. */
export const smallTagWidth = (radius: number): number => 2.5 * radius + 2;

/** Returns the middle of a server's second tag, from its disc's centre, unless its disc is larger or hemmed in. */
export function spareOf(layout: StageLayout, node: NodeId): Point | undefined {
  if (layout.look.radius >= TAG.radiusMin) return undefined;
  if (!spares.has(layout)) spares.set(layout, findSpares(layout));
  return spares.get(layout)!.get(node);
}

function findSpares({ nodes, look: { radius }, width, islands }: StageLayout): Map<NodeId, Point> {
  const servers = [...nodes].filter(([node]) => !isClient(node));
  const footY = radius - TAG.onRim + TAG.height / 2;
  const foot = { width: smallTagWidth(radius), height: TAG.height };
  const taken = servers.map(([, { x, y }]) => rectAround({ x, y: y + footY }, foot));
  taken.push(...islands.map(({ caption }) => caption));
  const offsets = TURNS.map((turn) => {
    const [x, y] = [Math.sin((turn * Math.PI) / 6), -Math.cos((turn * Math.PI) / 6)];
    const shift = (part: number, size: number): number =>
      Math.round(part * (radius - 1) + (clamp(2 * part, -1, 1) * size) / 2);
    return { x: shift(x, SPARE.width), y: shift(y, SPARE.height) };
  }).concat({ x: 0, y: footY + TAG.height });
  const isFree = (rect: Rect, own: NodeId): boolean =>
    rect.left >= 0 &&
    rect.right <= width &&
    !taken.some((other) => overlaps(rect, other)) &&
    [...nodes].every(([node, { x, y }]) => {
      const distance = Math.hypot(x - clamp(x, rect.left, rect.right), y - clamp(y, rect.top, rect.bottom));
      return node === own || distance > reachOf(node, radius) + 1;
    });
  const choices = servers.map(([node, { x, y }]) => {
    const all = offsets.map((offset) => ({ offset, rect: rectAround({ x: x + offset.x, y: y + offset.y }, SPARE) }));
    return { node, spots: all.filter(({ rect }) => isFree(rect, node)) };
  });
  const found = new Map<NodeId, Point>();
  // The server with the fewest places chooses first.
  for (const { node, spots } of choices.sort((a, b) => a.spots.length - b.spots.length)) {
    const spot = spots.find(({ rect }) => isFree(rect, node));
    if (spot === undefined) continue;
    taken.push(spot.rect);
    found.set(node, spot.offset);
  }
  return found;
}
