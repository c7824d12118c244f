import type { Cluster } from '../state/cluster.ts';
import type { NodeState } from '../state/node-state.ts';

export const POWER_CUT_IS_IMMEDIATE = 'a power cut strikes at once: leave out "point" or "power"';

/** Kills a node's process between two steps, or cuts the power of its machine. */
export function crashNow(cluster: Cluster, state: NodeState, isPowerCut = false): void {
  if (isPowerCut) {
    cluster.log.write(cluster.now, { type: 'powerCut', node: state.node });
    cluster.router.cutPower(state.node);
  }
  cluster.bringDown(state, cluster.now, 'now', '');
}
