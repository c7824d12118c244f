/**
 * Paints *threads*: curves from a voter to the proposer that must adopt its value, and lines from a voter to its
 * candidate.
 */
import type { World } from '#cluster/world/world.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import type { NodeCard } from '../nodes/cards.ts';
import type { NodeMotion } from '../layout/motion.ts';
import type { SvgContext } from './svg-context.ts';
import type { Palette } from './palette.ts';

export interface VoteLine {
  readonly from: NodeId;
  readonly to: NodeId;
  /** The design token of its colour: that of the value, if it has one. */
  readonly ink: string;
  /** True for an election vote, which is drawn straight. */
  readonly straight: boolean;
}

export function voteLinesOf(cards: readonly NodeCard[]): readonly VoteLine[] {
  return cards.flatMap(({ node, boundBy, proposalInk, votedFor }) => [
    ...(boundBy === 0 ? [] : [{ from: boundBy, to: node, ink: proposalInk, straight: false }]),
    ...(votedFor === 0 ? [] : [{ from: node, to: votedFor, ink: '--text-2', straight: true }]),
  ]);
}

/** Candidate curvatures, as shares of the thread's length. The first that avoids other nodes is used. */
const BOWS = [0.38, 0.1, -0.2];
/** A thread is tested for collisions at these fractions of its length. */
const SHARES = [0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8];
/** The gap between a thread's ends and the discs, px. */
const GAP = 16;

export function paintThreads(
  c: SvgContext,
  {
    world,
    motion,
    threads,
  }: { readonly world: World; readonly motion: NodeMotion; readonly threads: readonly VoteLine[] },
  palette: Palette,
): void {
  if (threads.length === 0) return;
  c.save();
  c.lineCap = 'round';
  for (const { from, to, ink, straight } of threads) {
    c.lineWidth = 2.25;
    c.setLineDash(straight ? [] : [0.1, 6]);
    const [ax, ay, bx, by] = [motion.x[from]!, motion.y[from]!, motion.x[to]!, motion.y[to]!];
    const length = Math.hypot(bx - ax, by - ay) || 1;
    const [ux, uy] = [(bx - ax) / length, (by - ay) / length];
    // Curve outwards, because packets fly between the nodes.
    const outwards = side(world, motion, (ax + bx) / 2, (ay + by) / 2, uy, -ux);
    const controlAt = (bow: number): [number, number] => [
      (ax + bx) / 2 + outwards * uy * length * bow,
      (ay + by) / 2 - outwards * ux * length * bow,
    ];
    const [mx, my] = controlAt(
      straight ? 0 : (BOWS.find((bow) => isClear(world, motion, from, to, ...controlAt(bow))) ?? BOWS[0]!),
    );
    const near = (x: number, y: number, reach: number): [number, number] => {
      const way = Math.hypot(mx - x, my - y) || 1;
      return [x + ((mx - x) / way) * reach, y + ((my - y) / way) * reach];
    };
    c.strokeStyle = palette.colour(ink);
    c.beginPath();
    c.moveTo(...near(ax, ay, motion.reach(from) + (straight ? 2 : GAP)));
    c.quadraticCurveTo(mx, my, ...near(bx, by, motion.reach(to) + GAP));
    c.stroke();
  }
  c.restore();
}

/** Whether the curve avoids all other nodes. A thread behind a third node would seem to lead there. */
function isClear({ nodes }: World, motion: NodeMotion, from: NodeId, to: NodeId, mx: number, my: number): boolean {
  const { x, y } = motion;
  const others = [...nodes.keys()].filter((node) => node !== from && node !== to);
  return SHARES.every((t) => {
    const along = (a: number, m: number, b: number): number => (1 - t) ** 2 * a + 2 * t * (1 - t) * m + t ** 2 * b;
    const [px, py] = [along(x[from]!, mx, x[to]!), along(y[from]!, my, y[to]!)];
    return others.every((node) => Math.hypot(x[node]! - px, y[node]! - py) > motion.reach(node) + GAP);
  });
}

/** Returns 1 if the direction points away from the nodes, else -1. */
function side({ nodes }: World, motion: NodeMotion, x: number, y: number, dx: number, dy: number): 1 | -1 {
  let sum = 0;
  for (const node of nodes.keys()) sum += (motion.x[node]! - x) * dx + (motion.y[node]! - y) * dy;
  return sum > 0 ? -1 : 1;
}

export function isSameThread(a: VoteLine, b: VoteLine): boolean {
  return (Object.keys(b) as (keyof VoteLine)[]).every((key) => a[key] === b[key]);
}
