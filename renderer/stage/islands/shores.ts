/** Tracks the identity of islands as the partition changes, and animates their outlines. */
import { partnerOf } from '#cluster/network/bridges.ts';
import type { Groups } from '#cluster/network/topology.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import type { NodeLook } from '#view/stage/layout/look.ts';
import type { NodeMotion } from '#view/stage/layout/motion.ts';
import type { Side } from '#view/stage/layout/plate.ts';
import { blend, DIRECTIONS, outline, type Resident } from '#view/stage/layout/shore.ts';

export interface ShownIsland {
  /** Stays the same while an island gains and loses nodes. */
  readonly id: number;
  readonly nodes: readonly NodeId[];
  /** The nodes of the island that shares nodes with this one; empty if there is none. */
  readonly partners: readonly NodeId[];
}

/** The exponential rate at which an outline approaches its target, per second. */
const EASE_RATE = 20;
/** An outline has settled within this distance of its target, px. */
const SETTLED_PX = 0.2;

interface AnimatedIsland extends ShownIsland {
  readonly shore: Float64Array;
}

export class Shores {
  private islands: readonly AnimatedIsland[] = [];
  private readonly target = new Float64Array(DIRECTIONS);
  private nextId = 1;
  private settled = false;
  private shown = false;

  /**
   * Returns an island for each group, in order. Each inherits the id and outline of the old island that it overlaps
   * most.
   */
  regroup(groups: Groups): readonly ShownIsland[] {
    const claims = groups.flatMap((nodes, group) =>
      this.islands.map((island) => ({
        group,
        island,
        shared: nodes.filter((node) => island.nodes.includes(node)).length,
      })),
    );
    claims.sort((a, b) => b.shared - a.shared);
    const heirs = new Map<number, AnimatedIsland>();
    const taken = new Set<number>();
    for (const { group, island, shared } of claims) {
      if (shared === 0 || heirs.has(group) || taken.has(island.id)) continue;
      heirs.set(group, island);
      taken.add(island.id);
    }
    this.islands = groups.map((nodes, group): AnimatedIsland => {
      const heir = heirs.get(group);
      const partners = partnerOf(groups, nodes) ?? [];
      return heir === undefined
        ? { id: this.nextId++, nodes, partners, shore: new Float64Array(DIRECTIONS).fill(NaN) }
        : { id: heir.id, nodes, partners, shore: heir.shore };
    });
    this.settled = false;
    return this.islands;
  }

  /**
   * Advances every outline by `seconds`.
   * @param moved whether any node has moved since the last call
   * @returns whether any outline has changed
   */
  flow(
    motion: NodeMotion,
    look: NodeLook,
    sideOf: (node: NodeId) => Side,
    seconds: number,
    moved: boolean,
    atOnce: boolean,
  ): boolean {
    if (this.settled && !moved) return false;
    const residentOf = (node: NodeId): Resident => ({
      node,
      x: motion.x[node]!,
      y: motion.y[node]!,
      side: sideOf(node),
    });
    let left = 0;
    for (const island of this.islands) {
      const residents = island.nodes.map(residentOf);
      outline(residents, look, motion.radius, this.target, true, island.partners.map(residentOf));
      if (Number.isNaN(island.shore[0])) {
        // A new island grows from slightly below its final size. The initial islands do not, because startup is busy.
        outline(residents, this.shown ? { ...look, pad: 0 } : look, motion.radius, island.shore);
      }
      left = Math.max(left, blend(island.shore, this.target, atOnce ? 1 : 1 - Math.exp(-EASE_RATE * seconds)));
    }
    this.settled = left < SETTLED_PX;
    this.shown ||= this.islands.length > 0;
    return true;
  }

  shoreOf(id: number): Float64Array | undefined {
    return this.islands.find((island) => island.id === id)?.shore;
  }
}
