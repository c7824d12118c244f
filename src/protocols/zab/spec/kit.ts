import type { SpecKit } from '#protocols/kit/spec/kit.ts';
import { withLeaders } from '#protocols/kit/spec/leaders.ts';
import { zabSpecMutants } from './mutants.ts';
import { zabSpec } from './zab.ts';
import type { ZabRules } from './rules.ts';

export const zabSpecKit: SpecKit<ZabRules> = {
  ...withLeaders({ rank: 'epoch', logs: 'histories', entry: 'transaction' }),
  mutants: zabSpecMutants,
  build: ({ voters, values, rankMax, slots, quorums }, rules) =>
    zabSpec({ servers: voters, values, epochs: rankMax, entries: slots, quorums }, rules),
};
