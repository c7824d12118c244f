/** The orderly stop (SIGTERM): a leader first hands over, if its protocol can. Any other node ends at once. */
import { nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import type { Cluster } from '../state/cluster.ts';
import type { NodeState } from '../state/node-state.ts';
import { CommandError } from '../commands/command-error.ts';

export const STOP_STANDS_ALONE = 'an orderly stop has no "point" and no "power": leave them out';

/** @throws CommandError if the node is already stopping, leaving the run unchanged */
export function stop(cluster: Cluster, state: NodeState): void {
  const { now, protocol, config, roles } = cluster;
  if (state.stopping !== null) throw new CommandError(`${nameOf(state.node)} is already stopping`);
  const successor = roles.leader === state.node ? successorOf(cluster, state.node) : undefined;
  const handOver = successor && protocol.handOver?.(config, successor.node);
  if (handOver === undefined) return cluster.bringDown(state, now, 'orderly', '');
  cluster.log.write(now, { type: 'stopping', node: state.node });
  cluster.ask(state, 'operator', handOver.request);
  state.stopping = { next: now + handOver.poll, poll: handOver.poll, deadline: now + handOver.timeout };
}

/** Ends each stopping leader that has a successor or has timed out. @returns whether any event was logged */
export function stopTurn(cluster: Cluster, at: number): boolean {
  const before = cluster.log.seq;
  for (const state of cluster.nodeList) {
    const { stopping, node } = state;
    if (stopping === null || stopping.next > at) continue;
    if ((cluster.roles.leader ?? node) !== node || at >= stopping.deadline) cluster.bringDown(state, at, 'orderly', '');
    else state.stopping = { ...stopping, next: Math.min(at + stopping.poll, stopping.deadline) };
  }
  return cluster.log.seq > before;
}

/** Returns the voters that run and are not stopping: first the one that has run longest, on a tie the lowest. */
export function runningVoters({ nodeList, roles }: Cluster): NodeState[] {
  const { members } = roles.membership;
  return nodeList
    .filter(({ node, up, stopping }) => up && stopping === null && members.includes(node))
    .sort((a, b) => a.startedAt - b.startedAt);
}

/** Returns the reachable voter that has run longest. One that has just restarted may still be catching up. */
function successorOf(cluster: Cluster, leader: NodeId): NodeState | undefined {
  const { router } = cluster;
  return runningVoters(cluster).find(
    ({ node }) => node !== leader && router.isOpen(leader, node) && router.isOpen(node, leader),
  );
}
