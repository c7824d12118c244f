/** Decides whether any run reaches promises and votes that obey the rules. */
import { TOO_LARGE, withinLimit, type Reachability, type Spend } from '#protocols/kit/reachability.ts';
import { formatBallot, isBallot, sameBallot, type Ballot } from '../ballot.ts';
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
    history() {
      const whole = inWholeNumbers(instances, proposals);
      return replayHistory(typeof whole === 'string' ? proposals : whole, instances);
    },
    caveat() {
      const whole = inWholeNumbers(instances, proposals);
      return typeof whole === 'string' ? whole : null;
    },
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

/**
 * A textbook's ballots 1, 2, 3 are read as the first proposer's, and other proposers' ballots lie between them. Returns
 * a history without those if there is one, or else a clause that says so. Other states keep the history that was found.
 */
function inWholeNumbers(
  instances: readonly Instance[],
  found: readonly PastProposal[],
): readonly PastProposal[] | string {
  const first = instances[0]!.proposers[0]!;
  const isWhole = (ballot: Ballot): boolean => !isBallot(ballot) || ballot.node === first;
  const stated = instances.flatMap(({ acceptors }) => acceptors.flatMap((one) => [one.promised, one.acceptedBallot]));
  if (!stated.every(isWhole) || found.every(({ ballot }) => isWhole(ballot))) return found;
  const narrowed = instances.map((instance) => ({ ...instance, proposers: [first] }));
  const whole = withinLimit((spend) => search(narrowed, spend));
  if (whole !== null && 'proposals' in whole) return whole.proposals;
  const reading = `Ballots 1, 2, 3 are read as 1.${first}, 2.${first}, 3.${first}`;
  return whole === null
    ? `whole-numbered ballots may not reach it. ${reading}, and the history that was found uses a ballot between them`
    : `whole-numbered ballots do not reach it. ${reading}, and every history needs another proposer’s ballot between them`;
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
