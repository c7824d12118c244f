import type { NodeId } from '#protocols/kit/protocol.ts';
import type { Phase } from '#protocols/kit/votes/quorum.ts';
import type { NodeLook } from '#view/stage/layout/look.ts';
import type { NodeMotion } from '#view/stage/layout/motion.ts';
import { blend, DIRECTIONS, outline, shorePath } from '#view/stage/layout/shore.ts';

/** The exponential rate at which a hull approaches its target, per second. */
const EASE_RATE = 14;
/** A hull has settled within this distance of its target, px. */
const SETTLED_PX = 0.2;
/**
 * The padding of each phase's outline, as a fraction of an island's padding. The values differ so that the lines do not
 * coincide.
 */
const pads: Readonly<Record<Phase, number>> = { 1: 0.9, 2: 0.6 };

interface Hull {
  members: readonly NodeId[];
  /** The current outline; NaN until first computed. */
  readonly line: Float64Array;
}

export class QuorumHulls {
  private readonly hulls: Readonly<Record<Phase, Hull>> = { 1: emptyHull(), 2: emptyHull() };
  private readonly target = new Float64Array(DIRECTIONS);
  private settled = true;

  aim(phase1: readonly NodeId[], phase2: readonly NodeId[]): void {
    for (const [phase, members] of [
      [1, phase1],
      [2, phase2],
    ] as const) {
      const hull = this.hulls[phase];
      // NaN makes a new outline appear in place instead of animating from the old outline.
      if (hull.members.length === 0) hull.line.fill(NaN);
      hull.members = members;
    }
    this.settled = false;
  }

  /**
   * Advances both hulls by `seconds`.
   * @param moved whether any node has moved since the last call
   * @returns whether either hull has changed
   */
  flow(motion: NodeMotion, look: NodeLook, seconds: number, moved: boolean, atOnce: boolean): boolean {
    if (this.settled && !moved) return false;
    let left = 0;
    for (const phase of [1, 2] as const) {
      const { members, line } = this.hulls[phase];
      if (members.length === 0) continue;
      const residents = members.map((node) => ({
        node,
        x: motion.x[node]!,
        y: motion.y[node]!,
        side: 'below' as const,
      }));
      outline(residents, { ...look, plateWidth: 0, pad: look.pad * pads[phase] }, motion.radius, this.target, false);
      const part = atOnce || Number.isNaN(line[0]) ? 1 : 1 - Math.exp(-EASE_RATE * seconds);
      if (part === 1) line.set(this.target);
      else left = Math.max(left, blend(line, this.target, part));
    }
    this.settled = left < SETTLED_PX;
    return true;
  }

  pathOf(phase: Phase): string {
    const { members, line } = this.hulls[phase];
    return members.length === 0 || Number.isNaN(line[0]) ? '' : shorePath(line);
  }
}

function emptyHull(): Hull {
  return { members: [], line: new Float64Array(DIRECTIONS).fill(NaN) };
}
