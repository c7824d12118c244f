/** A server's part in an election, as the stage shows it. */
import type { NodeWorld, World } from '#cluster/world/world.ts';
import { connected } from '#cluster/network/topology.ts';
import type { Face } from '#protocols/kit/face/face.ts';
import { outOf } from '#protocols/kit/face/phrases.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { plural, pluralOf } from '#util/plural.ts';
import { faceIn } from '../../model/cluster.ts';
import { leadingOf } from '../../model/leader.ts';
import { rolesOf } from '../../model/voters.ts';
import { hasElectedRoles } from './roles.ts';

interface Election {
  readonly trial: boolean;
  readonly stands: boolean;
  readonly votedFor: NodeId;
  readonly have?: number;
  readonly goal?: number;
}

/**
 * Returns a node's election state. Its vote is shown only while the candidate is in the same round and on the same
 * island; across islands it would look like a link.
 */
export function electionOf(world: World, face: Face, { node, up, view }: NodeWorld): Election {
  const election = !up || view?.replica === undefined ? null : (face.election?.(view.replica) ?? null);
  if (election === null) return { trial: false, votedFor: 0, stands: false };
  const { round, vote, have, goal, isPreVote: trial } = election;
  const other =
    vote === null || vote === node || !connected(world.groups, node, vote) ? undefined : world.nodes.get(vote);
  const its = other?.up === true && other.view?.replica !== undefined ? face.election!(other.view.replica) : null;
  // A vote stays on disk after its election is over, and a pre-candidate is still in the round of that election.
  const isCurrent =
    !trial && its?.round === round && !its.isPreVote && (its.goal > 0 || leadingOf(world, vote!) !== null);
  return {
    have,
    goal,
    trial,
    stands: vote === node || trial,
    votedFor: isCurrent && its.vote === vote ? vote! : 0,
  };
}

/** @param hidesGoal whether a question is open, which may be about the size of a quorum */
export function campaignOf(
  world: World,
  { node, up, view }: NodeWorld,
  { have = 0, goal = 0, trial, stands }: Election,
  hidesGoal: boolean,
): { readonly campaign: string; readonly campaignTally: string } {
  const role = hasElectedRoles(world) ? rolesOf(world, node)[0] : undefined;
  // A user's program reports its role, but no votes.
  if (!up || (goal === 0 && role !== 'candidate') || leadingOf(world, node) !== null)
    return { campaign: '', campaignTally: '' };
  const own = goal > 0 ? faceIn(world).election?.(view!.replica!)?.noun : undefined;
  const noun = own ?? (trial ? 'pre-vote' : 'vote');
  const tally = hidesGoal ? plural(have, noun) : `${outOf(have, goal)} ${pluralOf(noun)}`;
  return {
    campaign: trial ? 'pre-candidate' : (role ?? 'candidate'),
    campaignTally: stands || own !== undefined ? tally : '',
  };
}
