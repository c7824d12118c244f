/** Draws safe quorum systems for the fuzzer: every phase-1 quorum intersects every phase-2 quorum. */
import type { NodeId } from '../kit/protocol.ts';
import type { QuorumSystem } from '../kit/votes/quorum.ts';
import { nextInteger, nextItem, type Random } from '#util/random.ts';

const WEIGHT_MAX = 3;

export function sampleQuorum(random: Random, acceptors: readonly NodeId[]): QuorumSystem {
  const count = acceptors.length;
  switch (nextItem(random, ['majority', 'majority', 'majority', 'counted', 'counted', 'grid', 'weighted'] as const)) {
    case 'counted': {
      const phase1 = nextInteger(random, 1, count);
      return { type: 'counted', phase1, phase2: count + 1 - phase1 };
    }
    case 'grid':
      return count % 2 === 0 && count > 2 ? { type: 'grid', rows: 2, columns: count / 2 } : { type: 'majority' };
    case 'weighted': {
      const weights = Object.fromEntries(acceptors.map((node) => [node, nextInteger(random, 1, WEIGHT_MAX)]));
      const total = Object.values(weights).reduce((sum, weight) => sum + weight, 0);
      const phase1 = nextInteger(random, 1, total);
      return { type: 'weighted', weights, phase1, phase2: total + 1 - phase1 };
    }
    case 'majority':
      return { type: 'majority' };
  }
}
