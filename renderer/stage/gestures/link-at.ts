import type { World } from '#cluster/world/world.ts';
import { shownIslands } from '#cluster/network/bridges.ts';
import { isClient, type NodeId } from '#protocols/kit/protocol.ts';
import { isLinked, type LinkPair } from '#view/model/network/links.ts';
import type { Point } from '#view/stage/layout/geometry.ts';
import type { NodeMotion } from '#view/stage/layout/motion.ts';
import { isTouch } from '../../lib/pointer.ts';

type NodeDiscs = Pick<NodeMotion, 'x' | 'y' | 'reach'>;

/** Hit tolerances, px; twice as much for a finger. Links between servers take precedence over links to clients. */
const REACH = 7;
const CLIENT_REACH = 4;

/** Returns the nearest link within tolerance of a point, or `null`. The parts of a link under a node do not count. */
export function linkAt(world: World, motion: NodeDiscs, at: Point): LinkPair | null {
  let nearest: LinkPair | null = null;
  const slack = isTouch.value ? 2 : 1;
  let least = slack * REACH;
  let toClient: LinkPair | null = null;
  let leastToClient = slack * CLIENT_REACH;
  for (const group of shownIslands(world)) {
    for (let i = 0; i < group.length; i++) {
      for (let j = i + 1; j < group.length; j++) {
        const a = group[i]!;
        const b = group[j]!;
        if (!isLinked(a, b)) continue;
        const distance = distanceTo(motion, a, b, at);
        if (isClient(b)) {
          if (distance >= leastToClient) continue;
          leastToClient = distance;
          toClient = [a, b];
        } else if (distance < least) {
          least = distance;
          nearest = [a, b];
        }
      }
    }
  }
  return nearest ?? toClient;
}

/** Distance of a point from the part of a link between two discs, px. */
function distanceTo(motion: NodeDiscs, a: NodeId, b: NodeId, at: Point): number {
  const ax = motion.x[a]!;
  const ay = motion.y[a]!;
  const dx = motion.x[b]! - ax;
  const dy = motion.y[b]! - ay;
  const length = Math.hypot(dx, dy) || 1;
  const along = ((at.x - ax) * dx + (at.y - ay) * dy) / length;
  if (along < motion.reach(a) || along > length - motion.reach(b)) return Infinity;
  return Math.abs((at.x - ax) * dy - (at.y - ay) * dx) / length;
}
