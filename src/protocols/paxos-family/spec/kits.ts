import { plural } from '#util/plural.ts';
import { describeQuorums, isSafe, type QuorumSystem } from '#protocols/kit/votes/quorum.ts';
import type { SpecKit, SpecScope } from '#protocols/kit/spec/kit.ts';
import { consensusSpec } from './consensus.ts';
import { paxosMutants } from './mutants.ts';
import { paxosSpec } from './paxos.ts';
import type { PaxosRules } from './rules.ts';
import { checkScope, type PaxosScope } from './scope.ts';
import { votingSpec } from './voting.ts';

export function scopeOf({ voters, values, rankMax, quorums }: SpecScope): PaxosScope {
  return { acceptors: voters, values, maxBallot: rankMax, quorums };
}

export function describeScope(
  { voters, values, rankMax }: SpecScope,
  system: QuorumSystem,
  ...more: readonly string[]
): readonly string[] {
  const nodes = Array.from({ length: voters }, (_, index) => index + 1);
  return [
    plural(voters, 'acceptor'),
    plural(values, 'value'),
    rankMax === 0 ? 'ballot 0' : `ballots 0 to ${rankMax}`,
    ...more,
    `quorums: ${describeQuorums(system, nodes)}${isSafe(system, nodes) ? '' : ' (unsafe: they need not meet)'}`,
  ];
}

export const withBallots: Pick<SpecKit, 'voter' | 'sizes' | 'check' | 'describe'> = {
  voter: 'acceptor',
  sizes: {
    voters: { name: 'acceptors', usual: 3, min: 1, max: 8, help: () => '1 to 8; by default 3' },
    values: {
      name: 'values',
      usual: 2,
      min: 1,
      max: 30,
      help: () => 'by default 2; values times ballots can be up to 30',
    },
    rankMax: {
      name: 'max-ballot',
      usual: 1,
      min: 0,
      max: 29,
      help: () => 'the highest ballot; the lowest is 0; by default 1',
    },
  },
  check: (scope) => checkScope(scopeOf(scope)),
  describe: describeScope,
};

export const paxosSpecKit: SpecKit<PaxosRules> = {
  ...withBallots,
  mutants: paxosMutants,
  build: (scope, rules) => paxosSpec(scopeOf(scope), rules),
};

export const votingSpecKit: SpecKit = { ...withBallots, mutants: [], build: (scope) => votingSpec(scopeOf(scope)) };

export const consensusSpecKit: SpecKit = {
  ...withBallots,
  mutants: [],
  describe: ({ values }) => [plural(values, 'value')],
  build: consensusSpec,
};
