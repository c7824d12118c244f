import { plural } from '#util/plural.ts';
import type { SizeOption, SpecKit } from '#protocols/kit/spec/kit.ts';
import { describeScope, scopeOf, withBallots } from '../../paxos-family/spec/kits.ts';
import { multipaxosMutants } from '../../paxos-family/spec/mutants.ts';
import type { MultiPaxosRules } from '../../paxos-family/spec/rules.ts';
import { multipaxosSpec } from './multipaxos.ts';

const slots: SizeOption = {
  name: 'slots',
  usual: 2,
  min: 1,
  max: 8,
  help: (takers) => `slots of the log of ${takers}, 1 to 8; by default 2`,
  only: 'the others have no log',
};

export const multipaxosSpecKit: SpecKit<MultiPaxosRules> = {
  ...withBallots,
  sizes: { ...withBallots.sizes, slots },
  mutants: multipaxosMutants,
  describe: (scope, system) => describeScope(scope, system, plural(scope.slots, 'slot')),
  build: (scope, rules) => multipaxosSpec({ ...scopeOf(scope), slots: scope.slots }, rules),
};
