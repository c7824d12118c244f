import { withRules, type Mutant } from '#protocols/kit/mutants/mutant.ts';
import { serviceRules } from '#protocols/log-service/broken-rules.ts';
import { raftRules } from './broken-rules.ts';
import { electionMutants } from './elections.ts';
import { replicationMutants } from './replication.ts';
import { serviceMutants } from './service.ts';

export const raftMutants: readonly Mutant[] = withRules(
  [...electionMutants, ...replicationMutants, ...serviceMutants],
  raftRules,
  serviceRules,
);
