/** Tells whether a node can do without the voters that it cannot reach. */
import { isLinkOpen } from '#cluster/world/open-links.ts';
import { connected } from '#cluster/network/topology.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { isQuorum } from '#protocols/kit/votes/quorum.ts';
import { isFrozen } from '../freeze.ts';
import { quorumStatus } from '../islands.ts';
import { leadingOf } from '../leader.ts';
import { quorumsOf } from '../voters.ts';
import { isErased } from './erased.ts';
import type { WhyContext } from './reason.ts';

/** Returns the voters that have answered a node or can; `null` if they are no quorum. */
export function enoughFor({ world, trace }: WhyContext, node: NodeId, answered: readonly NodeId[]): NodeId[] | null {
  const island = world.groups.find((nodes) => nodes.includes(node))!;
  const groups = quorumStatus(world, island).shares.map(({ members }) => members);
  const phases = leadingOf(world, node) === null ? ([1, 2] as const) : ([2] as const);
  const reached = [...new Set(groups.flat())].filter((voter) => {
    const other = world.nodes.get(voter);
    // Where slots are decided one by one, a server with a new disk has no vote on its own readmission.
    const isRebuilding = !world.votes?.log && other?.view?.replica?.memberStatus === 'rebuilding';
    if (isRebuilding || isErased(trace, world, voter, world.seq)) return false;
    const isLinked =
      connected(world.groups, node, voter) && isLinkOpen(world, node, voter) && isLinkOpen(world, voter, node);
    return answered.includes(voter) || (other?.up === true && !isFrozen(other, world.at) && isLinked);
  });
  return groups.every((members) => phases.every((phase) => isQuorum(quorumsOf(world), phase, members, reached)))
    ? reached
    : null;
}
