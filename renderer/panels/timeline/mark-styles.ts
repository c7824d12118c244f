/** The style of each kind of timeline mark. Shapes differ, so that colour is not the only cue. */
import type { MarkKind } from '#cluster/replay/timeline.ts';

export type MarkShape =
  | 'dot'
  | 'ring'
  | 'cross'
  | 'up'
  | 'gap'
  | 'bridge'
  | 'diamond'
  | 'tick'
  | 'alarm'
  | 'crown'
  | 'pair';

export interface MarkStyle {
  readonly shape: MarkShape;
  /** Name of a design token. */
  readonly colour: string;
  /** The cluster's own events go above the line; faults and commands go below. */
  readonly lane: 'above' | 'below';
  /** The drawing priority: a cluster of marks is drawn as its mark with the highest value. */
  readonly rank: number;
}

export const markStyles: Readonly<Record<MarkKind, MarkStyle>> = {
  violation: { shape: 'alarm', colour: '--danger', lane: 'above', rank: 10 },
  conflict: { shape: 'alarm', colour: '--danger', lane: 'above', rank: 9 },
  leader: { shape: 'crown', colour: '--accent', lane: 'above', rank: 3 },
  members: { shape: 'pair', colour: '--accent', lane: 'above', rank: 2 },
  chosen: { shape: 'dot', colour: '--chosen', lane: 'above', rank: 1 },
  learned: { shape: 'ring', colour: '--chosen', lane: 'above', rank: 0 },
  crash: { shape: 'cross', colour: '--danger', lane: 'below', rank: 7 },
  cut: { shape: 'gap', colour: '--warn', lane: 'below', rank: 6 },
  fault: { shape: 'diamond', colour: '--warn', lane: 'below', rank: 5 },
  restart: { shape: 'up', colour: '--ok', lane: 'below', rank: 4 },
  heal: { shape: 'bridge', colour: '--ok', lane: 'below', rank: 3 },
  command: { shape: 'tick', colour: '--text-3', lane: 'below', rank: 2 },
};
