/** Finds the links that a knife stroke crosses. Coordinates are in px. */
import type { Direction, Groups } from '#cluster/network/topology.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import type { Point } from '#view/stage/layout/geometry.ts';
import { isLinked, type LinkPair } from '#view/model/network/links.ts';

/** The centres of the nodes, indexed by node id, and their radii. */
export interface NodeCentres {
  readonly x: ArrayLike<number>;
  readonly y: ArrayLike<number>;
  reach(node: NodeId): number;
}

/** A link that a stroke crossed, and its node on the left of the stroke. */
export interface Crossing {
  readonly link: LinkPair;
  readonly left: NodeId;
  /** The crossing point, as a fraction of the link from its first node. */
  readonly share: number;
}

/** The maximum number of points in a stroke. Further points replace the last one. */
export const STROKE_MAX = 400;
/** The minimum distance between consecutive points. */
const STEP = 3;

/** Appends a point in place. Returns false if it is too close to the previous one. */
export function extend(stroke: Point[], at: Point): boolean {
  const last = stroke.at(-1);
  if (last !== undefined && Math.hypot(at.x - last.x, at.y - last.y) < STEP) return false;
  if (stroke.length === STROKE_MAX) stroke.pop();
  stroke.push(at);
  return true;
}

/** Returns the links within islands that the stroke crosses where they can be seen. Only a link's first crossing counts. */
export function crossings(stroke: readonly Point[], groups: Groups, places: NodeCentres): Crossing[] {
  const found: Crossing[] = [];
  const nodes = groups.flat();
  for (const group of groups) {
    for (let i = 0; i < group.length; i++) {
      for (let j = i + 1; j < group.length; j++) {
        if (!isLinked(group[i]!, group[j]!)) continue;
        // The two islands of a bridge both have the links between its shared nodes.
        if (found.some(({ link }) => link[0] === group[i] && link[1] === group[j])) continue;
        const crossing = crossedBy(stroke, group[i]!, group[j]!, places, nodes);
        if (crossing !== null) found.push(crossing);
      }
    }
  }
  return found;
}

/** Returns the directions to cut: both, or with `oneWay` only the one from the node left of the stroke. */
export function directionsCut(crossed: readonly Crossing[], oneWay: boolean): Direction[] {
  return crossed.flatMap(({ link: [a, b], left }) => {
    const out = left === a ? { from: a, to: b } : { from: b, to: a };
    return oneWay ? [out] : [out, { from: out.to, to: out.from }];
  });
}

function crossedBy(
  stroke: readonly Point[],
  a: NodeId,
  b: NodeId,
  places: NodeCentres,
  nodes: readonly NodeId[],
): Crossing | null {
  const { x, y } = places;
  const from = { x: x[a]!, y: y[a]! };
  const to = { x: x[b]!, y: y[b]! };
  for (let i = 1; i < stroke.length; i++) {
    const p = stroke[i - 1]!;
    const q = stroke[i]!;
    const sideOfA = side(p, q, from);
    const sideOfB = side(p, q, to);
    if (sideOfA * sideOfB > 0 || side(from, to, p) * side(from, to, q) > 0) continue;
    // `side` is proportional to the distance from the stroke. Both are 0 if the stroke runs along the link.
    const share = sideOfA === sideOfB ? 0.5 : sideOfA / (sideOfA - sideOfB);
    const at = { x: from.x + share * (to.x - from.x), y: from.y + share * (to.y - from.y) };
    const covers = (node: NodeId): boolean => Math.hypot(x[node]! - at.x, y[node]! - at.y) < places.reach(node);
    if (nodes.some((node) => node !== a && node !== b && covers(node))) continue;
    // The y axis points down, so negative means left of the stroke.
    return { link: [a, b], left: sideOfA < 0 ? a : b, share };
  }
  return null;
}

/** Returns the cross product whose sign says on which side of the line from `p` to `q` the point lies. */
function side(p: Point, q: Point, at: Point): number {
  return (q.x - p.x) * (at.y - p.y) - (q.y - p.y) * (at.x - p.x);
}
