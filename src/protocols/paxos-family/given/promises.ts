/** Fills in the promises that a given state omits. An acceptor has one promise for all the instances. */
import { compareBallots, NO_BALLOT, sameBallot, type Ballot } from '../ballot.ts';
import { brokenRule, type Acceptor, type Instance } from './rules.ts';

/** An instance without its promises. All instances of a state list the same acceptors in the same order. */
export type InstanceVotes = Omit<Instance, 'acceptors'> & { readonly acceptors: readonly Omit<Acceptor, 'promised'>[] };

/** Each acceptor's promise; `undefined` if it is omitted. */
export type StatedPromises = readonly (Ballot | undefined)[];

/** Returns the ballots without repeats, ascending. */
export function distinctBallots(ballots: readonly Ballot[]): Ballot[] {
  return ballots.toSorted(compareBallots).filter((ballot, at, all) => at === 0 || !sameBallot(ballot, all[at - 1]!));
}

function votedBallots(instances: readonly InstanceVotes[]): Ballot[] {
  const voted = instances.flatMap(({ acceptors }) => acceptors.map(({ acceptedBallot }) => acceptedBallot));
  return distinctBallots([NO_BALLOT, ...voted]);
}

/** Fills in each omitted promise with the highest ballot of any vote, which lets the acceptor join every quorum. */
export function highestPromises(stated: StatedPromises, instances: readonly InstanceVotes[]): Ballot[] {
  const highest = votedBallots(instances).at(-1)!;
  return stated.map((promised) => promised ?? highest);
}

export function withPromises(instance: InstanceVotes, promises: readonly Ballot[]): Instance {
  return { ...instance, acceptors: instance.acceptors.map((one, at) => ({ ...one, promised: promises[at]! })) };
}

/**
 * Fills in each omitted promise with the lowest ballot that the votes allow.
 * @param floors a ballot for each acceptor, below which its omitted promise is not lowered
 * @throws BrokenRule if no promises make the votes possible
 */
export function lowestPromises(
  stated: StatedPromises,
  instances: readonly InstanceVotes[],
  floors: readonly Ballot[] = [],
): Ballot[] {
  const ballots = distinctBallots([...votedBallots(instances), ...floors]);
  let promises = stated.map((promised) => promised ?? ballots.at(-1)!);
  for (const instance of instances) {
    const broken = brokenRule(withPromises(instance, promises));
    if (broken !== null) throw broken;
  }
  for (let at = stated.length - 1; at >= 0; at--) {
    if (stated[at] !== undefined) continue;
    promises = ballots
      .filter((ballot) => compareBallots(ballot, floors[at] ?? NO_BALLOT) >= 0)
      .map((ballot) => promises.with(at, ballot))
      .find((lowered) => instances.every((instance) => brokenRule(withPromises(instance, lowered)) === null))!;
  }
  return promises;
}
