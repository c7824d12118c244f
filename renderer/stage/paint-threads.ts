/** Threads between nodes: from the vote that binds a proposer, around the others; and from a voter to whoever has its vote. */
import type { NodeId, World } from '../../src/contract/index.ts';
import type { NodeCard } from './cards.ts';
import type { Motion } from './motion.ts';
import type { SvgContext } from '../svg-context.ts';
import type { Palette } from './palette.ts';

export interface Thread {
  readonly from: NodeId;
  readonly to: NodeId;
  /** Whose colour it has. */
  readonly of: NodeId;
  /** It is a vote in an election: it goes straight to whom it is for. */
  readonly straight: boolean;
}

export function threadsOf(cards: readonly NodeCard[]): readonly Thread[] {
  return cards.flatMap(({ node, boundBy, boundOf, votedFor }) => [
    ...(boundBy === 0 ? [] : [{ from: boundBy, to: node, of: boundOf, straight: false }]),
    ...(votedFor === 0 ? [] : [{ from: node, to: votedFor, of: votedFor, straight: true }]),
  ]);
}

/** How far a thread bows outwards, as a share of its length. */
const BOW = 0.38;
/** Room between its ends and the discs, px. */
const GAP = 16;

export function paintThreads(c: SvgContext, { world, motion, threads }: { readonly world: World; readonly motion: Motion; readonly threads: readonly Thread[] }, palette: Palette): void {
  if (threads.length === 0) return;
  c.save();
  c.lineCap = 'round';
  for (const { from, to, of, straight } of threads) {
    c.lineWidth = 2.25;
    c.setLineDash(straight ? [] : [0.1, 6]);
    const bow = straight ? 0 : BOW;
    const [ax, ay, bx, by] = [motion.x[from]!, motion.y[from]!, motion.x[to]!, motion.y[to]!];
    const length = Math.hypot(bx - ax, by - ay) || 1;
    const [ux, uy] = [(bx - ax) / length, (by - ay) / length];
    // Outwards: between the nodes is where the packets fly.
    const outwards = side(world, motion, (ax + bx) / 2, (ay + by) / 2, uy, -ux);
    const [mx, my] = [(ax + bx) / 2 + outwards * uy * length * bow, (ay + by) / 2 - outwards * ux * length * bow];
    const near = (x: number, y: number, reach: number): [number, number] => {
      const way = Math.hypot(mx - x, my - y) || 1;
      return [x + ((mx - x) / way) * reach, y + ((my - y) / way) * reach];
    };
    c.strokeStyle = palette.nodes[of]!;
    c.beginPath();
    c.moveTo(...near(ax, ay, motion.reach(from) + (straight ? 2 : GAP)));
    c.quadraticCurveTo(mx, my, ...near(bx, by, motion.reach(to) + GAP));
    c.stroke();
  }
  c.restore();
}

/** 1 if this way leads away from the other nodes, else -1. */
function side({ nodes }: World, motion: Motion, x: number, y: number, dx: number, dy: number): 1 | -1 {
  let sum = 0;
  for (const node of nodes.keys()) sum += (motion.x[node]! - x) * dx + (motion.y[node]! - y) * dy;
  return sum > 0 ? -1 : 1;
}

export function isSameThread(a: Thread, b: Thread): boolean {
  return (Object.keys(b) as (keyof Thread)[]).every((key) => a[key] === b[key]);
}
