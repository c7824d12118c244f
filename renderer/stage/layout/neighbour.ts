import type { NodeId } from '#protocols/kit/protocol.ts';
import type { Point } from '#view/stage/layout/geometry.ts';

const ways: Record<string, Point> = {
  ArrowRight: { x: 1, y: 0 },
  ArrowLeft: { x: -1, y: 0 },
  ArrowDown: { x: 0, y: 1 },
  ArrowUp: { x: 0, y: -1 },
};

/** The cost of 1 px of sideways offset, relative to 1 px in the key's direction. */
const ASIDE = 2;

/**
 * Returns the nearest node in the key's direction, penalising sideways offset.
 * @returns `null` if the key is not an arrow or no node lies that way
 */
export function neighbour(places: ReadonlyMap<NodeId, Point>, from: NodeId, key: string): NodeId | null {
  const way = ways[key];
  const start = places.get(from);
  if (way === undefined || start === undefined) return null;
  let best: NodeId | null = null;
  let least = Infinity;
  for (const [node, { x, y }] of places) {
    if (node === from) continue;
    const along = (x - start.x) * way.x + (y - start.y) * way.y;
    const aside = Math.abs((x - start.x) * way.y) + Math.abs((y - start.y) * way.x);
    if (along <= 1) continue;
    const cost = along + ASIDE * aside;
    if (cost < least) {
      least = cost;
      best = node;
    }
  }
  return best;
}
