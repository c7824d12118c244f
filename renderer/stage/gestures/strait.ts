/** Finds the two islands between which a dragged node would be a bridge. Coordinates are in px. */
import { middleOf, type Point } from '#view/stage/layout/geometry.ts';
import { boxOf, distanceFrom } from '#view/stage/layout/shore.ts';

/** How far the strait extends to either side of the line between two islands, in disc radii. */
const HALF_WIDTH_RADII = 1.6;

/**
 * Returns the two islands nearest to `at`, if a disc there lies on both shores, or in the water straight between them.
 * Islands can be far apart, and the rest of the water is left for a new island.
 */
export function straitAt<Island extends { readonly shore: Float64Array }>(
  islands: readonly Island[],
  at: Point,
  radius: number,
): [Island, Island] | null {
  const [first, second] = islands
    .map((island) => ({ island, distance: distanceFrom(island.shore, at) }))
    .sort((a, b) => a.distance - b.distance);
  if (first === undefined || second === undefined) return null;
  const pair: [Island, Island] = [first.island, second.island];
  if (first.distance <= 0) return second.distance <= 0 ? pair : null;
  if (second.distance <= radius) return pair;
  const [a, b] = [middleOf(boxOf(first.island.shore)), middleOf(boxOf(second.island.shore))];
  const [dx, dy] = [b.x - a.x, b.y - a.y];
  const length = Math.hypot(dx, dy);
  const along = ((at.x - a.x) * dx + (at.y - a.y) * dy) / length;
  const aside = Math.abs((at.x - a.x) * dy - (at.y - a.y) * dx) / length;
  return along > 0 && along < length && aside <= HALF_WIDTH_RADII * radius ? pair : null;
}
