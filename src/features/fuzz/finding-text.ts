import type { Violation } from '#protocols/kit/proofs/checker.ts';
import { JOIN_TIME, LIVENESS, MESSAGE_COST, NO_EXCEPTION, RECOVERY, RESPONSE_TIME } from './checks.ts';
import { violationText, type FindingText } from '#features/search/finding-text.ts';

/** These checks judge a whole run, so no protocol has words for them. Their texts say what was expected. */
const headlines: { readonly [check: string]: string } = {
  Linearizability: 'A client was given a wrong answer',
  [LIVENESS]: 'The cluster makes no progress',
  [MESSAGE_COST]: 'The cluster sends too many messages',
  [RESPONSE_TIME]: 'An answer takes too long',
  [JOIN_TIME]: 'A server takes too long to join',
  [NO_EXCEPTION]: 'A node failed with an error',
  [RECOVERY]: 'A server does not recover',
};

export function findingText(protocol: string, violation: Pick<Violation, 'check' | 'slot' | 'text'>): FindingText {
  return violationText(protocol, violation, headlines[violation.check]);
}
