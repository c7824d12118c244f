import type { SpecKit } from '#protocols/kit/spec/kit.ts';
import { withLeaders } from '#protocols/kit/spec/leaders.ts';
import { raftSpecMutants } from './mutants.ts';
import { raftSpec } from './raft.ts';
import type { RaftRules } from './rules.ts';

export const raftSpecKit: SpecKit<RaftRules> = {
  ...withLeaders({ rank: 'term', logs: 'logs', entry: 'entry' }),
  symmetric: true,
  mutants: raftSpecMutants,
  build: ({ voters, values, rankMax, slots, quorums }, rules) =>
    raftSpec({ servers: voters, values, terms: rankMax, entries: slots, quorums }, rules),
};
