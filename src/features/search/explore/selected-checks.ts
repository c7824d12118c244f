import type { Check } from '#protocols/kit/proofs/checker.ts';
import { ProtocolError } from '#protocols/kit/protocol.ts';
import type { CheckFilter } from '#protocols/kit/proofs/model.ts';

/** @throws ProtocolError for an unknown property name. */
export function selectedChecks(checks: readonly Check[], only: readonly string[] | undefined): CheckFilter {
  if (only === undefined) return () => true;
  const known = checks.map(({ name }) => name);
  for (const name of only) {
    if (known.includes(name)) continue;
    throw new ProtocolError('only', `there is no property ${JSON.stringify(name)}; there are ${known.join(', ')}`);
  }
  return (check) => only.includes(check);
}
