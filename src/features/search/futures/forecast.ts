import { disasterOf } from '#protocols/proofs.ts';
import type { ExploreRequest, RunPrefix } from '../job.ts';

/** Returns the search for how soon two values can be chosen after a violation. @param slot 0 for the next */
export function forecastRequest(from: RunPrefix, slot: number, statesMax: number): ExploreRequest {
  const { protocol, mutant = null, nodes } = from.header;
  return {
    ...{ type: 'explore', protocol, mutant, from, statesMax, only: [disasterOf(protocol)] },
    ...{ nodes: nodes.length, proposers: nodes.length, values: 2, rounds: 1, crashes: 1 },
    ...{ symmetry: false, reduction: true, ...(slot > 0 && { slot }) },
  };
}
