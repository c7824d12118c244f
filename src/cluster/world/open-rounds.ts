/** By hand, old ballots pile up with their waiting messages. This rules out most of them without looking at each. */
import type { NodeId } from '#protocols/kit/protocol.ts';
import { isQuorumMask } from '#protocols/kit/votes/quorum.ts';
import { connected } from '../network/topology.ts';
import { isResponsive } from './arrivals.ts';
import { orderOfPromise, promisedRank } from './chances.ts';
import { talliesByVoters, votersAt, votersIn } from './votes.ts';
import type { World } from './world-types.ts';

/**
 * Returns a round below which no ballot of a proposer can still win with a vote from the island; `Infinity` if none can.
 * Only By hand, and where each slot has its own votes.
 */
export function lowestOpenRound(world: World, island: readonly NodeId[], proposer: NodeId, slot: number): number {
  const votes = world.votes!;
  const electorate = votersAt(votes, slot);
  const available = electorate
    .filter((node) => (isResponsive(world, node) && connected(world.groups, proposer, node)) || isMidVote(world, node))
    .map((node) => ({ node, round: promisedRank(world, node, slot)?.round ?? 0 }))
    .sort((a, b) => a.round - b.round);
  const onIsland = available.find(({ node }) => island.includes(node))?.round ?? Infinity;
  // A mutant may break its promise.
  if (world.isMutant || onIsland === Infinity) return onIsland;

  /** Returns the round from which enough acceptors are free to join those that have voted. */
  function quorumFrom(voted: number): number {
    let voters = voted;
    for (const { node, round } of available) {
      voters |= 1 << node;
      if (isQuorumMask(votes.quorums, 2, electorate, voters)) return round;
    }
    return Infinity;
  }

  const withVotes = talliesByVoters(votes, slot)
    .filter(({ rank, voters }) => rank.node === proposer && quorumFrom(voters) <= rank.round)
    .map(({ voters }) => quorumFrom(voters));
  return Math.max(onIsland, Math.min(quorumFrom(0), ...withVotes));
}

/** Whether an acceptor may be about to save a vote, which no cut can prevent any more. */
function isMidVote(world: World, node: NodeId): boolean {
  if (world.saves.waiting.has(node)) return true;
  const taken = world.attempts?.handling.get(node)?.message;
  if (taken?.phase !== 2 || orderOfPromise(world, node, taken) > 0) return false;
  return (votersIn(world.votes!, taken.slot, taken.rank) & (1 << node)) === 0;
}
