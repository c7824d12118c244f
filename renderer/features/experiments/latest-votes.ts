/**
 * A protocol-neutral summary of the votes in the latest rank, in the terms of Lamport's *Voting* spec. A log entry
 * accepted from a leader counts as a vote at that leader's rank.
 */
import type { World } from '#cluster/world/world.ts';
import type { Face } from '#protocols/kit/face/face.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { smallestQuorum } from '#protocols/kit/votes/quorum.ts';
import { compareRanks, type Rank } from '#protocols/kit/votes/rank.ts';
import { clusterOf, faceIn } from '#view/model/cluster.ts';
import { islandStatus } from '#view/model/network/islands.ts';
import { quorumsOf, votersOf } from '#view/model/voters.ts';
import { entryInk, NEUTRAL_INK, termInk } from '#view/picture/inks.ts';
import { highestTally } from '#cluster/world/votes.ts';
import { latestAttempt } from '#cluster/world/attempt-log.ts';

export interface LatestVotes {
  readonly voters: readonly NodeId[];
  readonly given: readonly NodeId[];
  /** `promised`: a candidate is collecting promises, and there is no value yet. */
  readonly stage: 'promised' | 'accepted' | 'chosen';
  /** A label such as `3.1` or `term 2`. */
  readonly rank: string;
  readonly slot: number;
  readonly needed: number;
  /** The colour of the value or term voted for, as a design token. */
  readonly ink: string;
}

interface SlotTally {
  readonly rank: Rank;
  /** The voters as a bit mask (1 << node). */
  readonly mask: number;
  readonly decided: boolean;
  readonly slot: number;
}

/** @param withholds whether to leave out that the votes have chosen their value */
export function latestVotes(world: World, withholds = false): LatestVotes | null {
  const face = faceIn(world);
  const voters = votersOf(world);
  const quorums = quorumsOf(world);
  const needed = smallestQuorum(quorums, 2, voters, voters)?.length ?? voters.length;
  const asked = candidacy(world);
  if (asked !== null) return { ...asked, voters, stage: 'promised', slot: 0, needed, ink: NEUTRAL_INK };
  const votes = votesIn(world);
  if (votes === null) return null;
  const given = voters.filter((node) => (votes.mask & (1 << node)) !== 0);
  const stage = votes.decided && !withholds ? 'chosen' : 'accepted';
  const { slot, rank } = votes;
  const value = (world.attempts && latestAttempt(world.attempts, slot, rank))?.proposal?.value;
  return {
    voters,
    given,
    stage,
    rank: rankText(face, rank),
    slot,
    needed,
    ink: value === undefined ? termInk(world, rank) : entryInk(world, { slot, value, rank }),
  };
}

function votesIn({ votes }: World): SlotTally | null {
  if (votes === null) return null;
  if (votes.log !== null) {
    const slot = Math.max(0, ...votes.log.slots.keys());
    const entries = [...(votes.log.slots.get(slot) ?? [])].sort((a, b) => compareRanks(b.rank, a.rank));
    const [latest] = entries;
    return latest === undefined ? null : { rank: latest.rank, mask: latest.voters, decided: latest.decided, slot };
  }
  const slot = Math.max(0, ...votes.slots.keys());
  const best = highestTally(votes, slot);
  return best === undefined ? null : { rank: best.rank, mask: best.voters, decided: best.decided, slot };
}

/**
 * Returns the rank and supporters of the candidate with the highest round, or `null` if no election is under way.
 * Ignores candidates that are cut off from an island that can decide.
 */
function candidacy(world: World): Pick<LatestVotes, 'given' | 'rank'> | null {
  const face = faceIn(world);
  if (face.promises !== undefined) {
    const asked = face.promises(clusterOf(world));
    return asked && { given: asked.given, rank: rankText(face, asked.rank) };
  }
  if (face.election === undefined) return null;
  const able = world.groups.filter((nodes) => islandStatus(world, nodes).able);
  const servers = clusterOf(world).servers.flatMap(({ node, responsive, view }) => {
    const election = responsive && view?.replica !== undefined ? face.election!(view.replica) : null;
    return election === null ? [] : [{ node, ...election }];
  });
  const counts = (node: NodeId): boolean => able.length === 0 || able.some((nodes) => nodes.includes(node));
  const asking = servers
    .filter(({ node, goal, isPreVote }) => goal > 0 && !isPreVote && counts(node))
    .sort((a, b) => b.round - a.round);
  const [candidate] = asking;
  if (candidate === undefined || candidate.have >= candidate.goal) return null;
  const given = servers
    .filter(({ round, vote }) => round === candidate.round && vote === candidate.node)
    .map(({ node }) => node);
  return { given, rank: rankText(face, { round: candidate.round, node: candidate.node }) };
}

function rankText(face: Face, rank: Rank): string {
  const { name, text } = face.rank(rank);
  return name ?? `${face.words.rank} ${text}`;
}
