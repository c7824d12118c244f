import { withRules, type Mutant } from '#protocols/kit/mutants/mutant.ts';
import { serviceRules } from '#protocols/log-service/broken-rules.ts';
import { ballotRules } from '../../paxos-family/broken-rules.ts';
import { logAcceptorMutants } from './acceptor.ts';
import { logMutants } from './log.ts';

export const multipaxosMutants: readonly Mutant[] = withRules(
  [...logMutants, ...logAcceptorMutants],
  ballotRules,
  serviceRules,
);
