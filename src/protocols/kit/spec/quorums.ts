import { isQuorum, type Phase, type QuorumSystem } from '../votes/quorum.ts';
import { bitsOf, type Quorums } from './specification.ts';

/**
 * Lists the quorums of a system whose voters are nodes 1 to `voters`.
 *
 * Phase 2 needs only the minimal quorums. Phase 1 also needs a larger quorum if one of its voters belongs to none of
 * the minimal quorums inside it, because that extra voter may report the highest vote. Majorities and counted quorums
 * have no such larger quorums.
 */
export function quorumsOf(system: QuorumSystem, voters: number): Quorums {
  const phase2 = smallest(system, 2, voters);
  const least = smallest(system, 1, voters);
  const phase1 = allSets(voters).filter((set) => {
    const inside = least.filter((quorum) => (quorum & set) === quorum);
    return inside.includes(set) || (inside.length > 0 && inside.reduce((all, quorum) => all | quorum, 0) !== set);
  });
  return { phase1, phase2 };
}

function smallest(system: QuorumSystem, phase: Phase, voters: number): number[] {
  const nodes = Array.from({ length: voters }, (_, index) => index + 1);
  const isOne = (set: number): boolean =>
    isQuorum(
      system,
      phase,
      nodes,
      bitsOf(set).map((bit) => bit + 1),
    );
  return allSets(voters).filter((set) => isOne(set) && bitsOf(set).every((bit) => !isOne(set & ~(1 << bit))));
}

function allSets(voters: number): number[] {
  return Array.from({ length: 2 ** voters }, (_, set) => set);
}
