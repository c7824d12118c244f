/** Decides whether any run reaches promises and votes that obey the rules. */
import { TOO_LARGE, withinLimit, type Reachability, type Spend } from '../../../kit/reachability.ts';
import { formatBallot, sameBallot, type Ballot } from '../ballot.ts';
import { findHistory, type SearchResult } from './histories.ts';
import { highestPromises, withPromises, type InstanceVotes, type StatedPromises } from './promises.ts';
import { replayHistory, type PastProposal } from './replay.ts';
import type { Instance } from './rules.ts';

/** Most states need few overwritten votes, and a search with few is far smaller. */
const OVERWRITTEN = [0, 1];

/** An omitted promise may be any promise. */
export function instancesOf(promises: StatedPromises, votes: readonly InstanceVotes[]): Instance[] {
  const highest = highestPromises(promises, votes);
  return votes.map((instance) => withPromises(instance, highest));
}

/** Whether a history exists in which no vote was overwritten. False if that is too large to decide. */
export function isPlainlyReachable(instances: readonly Instance[]): boolean {
  return withinLimit((spend) => 'proposals' in findHistory(instances, 0, spend)) === true;
}

/** @param instances at least one */
export function reachOf(instances: readonly Instance[]): Reachability {
  const reachable = (proposals: readonly PastProposal[]): Reachability => ({
    type: 'reachable',
    history: () => replayHistory(proposals, instances),
  });
  // One slot is much cheaper to search than all together, and gives a more precise reason.
  const alone = withinLimit((spend) => {
    for (const instance of instances) {
      const found = search([instance], spend);
      if ('unexplained' in found) return unreachableIn(instance, found.unexplained);
      if (instances.length === 1) return reachable(found.proposals);
    }
    return 'each reachable';
  });
  if (alone !== 'each reachable') return alone ?? TOO_LARGE;
  const together = withinLimit((spend): Reachability => {
    const found = search(instances, spend);
    if ('proposals' in found) return reachable(found.proposals);
    const ballot = found.unexplained;
    const why = `nobody can have proposed all the values of ballot ${formatBallot(ballot)}. A promise reports the votes of all slots, and the promises that allow one of the values forbid another`;
    return { type: 'unreachable', why };
  });
  return together ?? TOO_LARGE;
}

function search(instances: readonly Instance[], spend: Spend): SearchResult {
  for (const most of OVERWRITTEN) {
    const found = findHistory(instances, most, spend);
    if ('proposals' in found) return found;
  }
  return findHistory(instances, Infinity, spend);
}

function unreachableIn({ acceptors, slot }: Instance, ballot: Ballot): Reachability {
  const { acceptedValue } = acceptors.find(({ acceptedBallot }) => sameBallot(acceptedBallot, ballot))!;
  const proposal = `${JSON.stringify(acceptedValue)} in ballot ${formatBallot(ballot)}`;
  const why = `nobody can have proposed ${proposal}${slot === undefined ? '' : ` in slot ${slot}`}. Whatever earlier votes were overwritten, every quorum reports another value`;
  return { type: 'unreachable', why };
}
