/** Decides whether any run reaches promises and votes that obey the rules. */
import { REACHABLE, TOO_LARGE, withinLimit, type Reachability, type Spend } from '../../../kit/reachability.ts';
import { formatBallot, sameBallot, type Ballot } from '../ballot.ts';
import { unexplainedBallot } from './histories.ts';
import { highestPromises, withPromises, type InstanceVotes, type StatedPromises } from './promises.ts';
import type { Instance } from './rules.ts';

/** Most states need few overwritten votes, and a search with few is far smaller. */
const OVERWRITTEN = [0, 1, Infinity];

/** An omitted promise may be any promise. */
export function instancesOf(promises: StatedPromises, votes: readonly InstanceVotes[]): Instance[] {
  const highest = highestPromises(promises, votes);
  return votes.map((instance) => withPromises(instance, highest));
}

/** Whether a history exists in which no vote was overwritten. False if that is too large to decide. */
export function isPlainlyReachable(instances: readonly Instance[]): boolean {
  return withinLimit((spend) => unexplainedBallot(instances, 0, spend) === null) === true;
}

export function reachOf(instances: readonly Instance[]): Reachability {
  if (instances.length === 0) return REACHABLE;
  // One slot is much cheaper to search than all together, and gives a more precise reason.
  const alone = withinLimit((spend) => {
    for (const instance of instances) {
      const ballot = faultyBallot([instance], spend);
      if (ballot !== null) return unreachableIn(instance, ballot);
    }
    return REACHABLE;
  });
  if (alone?.type !== 'reachable' || instances.length === 1) return alone ?? TOO_LARGE;
  const together = withinLimit((spend): Reachability => {
    const ballot = faultyBallot(instances, spend);
    if (ballot === null) return REACHABLE;
    const why = `nobody can have proposed all the values of ballot ${formatBallot(ballot)}. A promise reports the votes of all slots, and the promises that allow one of the values forbid another`;
    return { type: 'unreachable', why };
  });
  return together ?? TOO_LARGE;
}

function faultyBallot(instances: readonly Instance[], spend: Spend): Ballot | null {
  let ballot: Ballot | null = null;
  for (const most of OVERWRITTEN) {
    ballot = unexplainedBallot(instances, most, spend);
    if (ballot === null) break;
  }
  return ballot;
}

function unreachableIn({ acceptors, slot }: Instance, ballot: Ballot): Reachability {
  const { acceptedValue } = acceptors.find(({ acceptedBallot }) => sameBallot(acceptedBallot, ballot))!;
  const proposal = `${JSON.stringify(acceptedValue)} in ballot ${formatBallot(ballot)}`;
  const why = `nobody can have proposed ${proposal}${slot === undefined ? '' : ` in slot ${slot}`}. Whatever earlier votes were overwritten, every quorum reports another value`;
  return { type: 'unreachable', why };
}
