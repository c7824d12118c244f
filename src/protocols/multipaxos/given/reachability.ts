/** Decides whether any run of Multi-Paxos reaches a state that obeys the rules. */
import type { Reachability } from '#protocols/kit/reachability.ts';
import { isQuorum } from '#protocols/kit/votes/quorum.ts';
import { compareBallots, isBallot, sameBallot } from '../../paxos-family/ballot.ts';
import { instancesOf, isPlainlyReachable, reachOf } from '../../paxos-family/given/reachability.ts';
import type { Instance } from '../../paxos-family/given/rules.ts';
import type { MultiPaxosConfig } from '../machine/config.ts';
import { slotsOf, type GivenPaxosServer } from './rules.ts';

export function logReachOf(servers: readonly GivenPaxosServer[], config: MultiPaxosConfig): Reachability {
  const { window } = config;
  const promises = servers.map(({ promised }) => promised);
  // Without any vote, an empty slot carries the promises into the history.
  const padded = servers.map((one) => (one.votes.length > 0 ? one : { ...one, votes: [null] }));
  const slots = instancesOf(promises, slotsOf(padded, config));
  const found = reachOf(slots);
  if (found.type !== 'reachable' || slots.length <= window) return found;
  // The search ignores the window, so its history counts only if the given votes show that the window held.
  const hasHeld = slots.slice(0, -window).every((slot, at) => isChosenBefore(slot, slots.slice(at + window)));
  if (hasHeld && isPlainlyReachable(slots)) return found;
  return { type: 'undecided', why: `it has more slots than the window of ${window}` };
}

/** Whether a quorum holds a slot's value in a ballot that is no higher than any vote in the later slots. */
function isChosenBefore({ acceptors, quorum, proposers }: Instance, later: readonly Instance[]): boolean {
  const ballots = later.flatMap((slot) => slot.acceptors.map(({ acceptedBallot }) => acceptedBallot)).filter(isBallot);
  return acceptors.some(({ acceptedBallot: ballot }) => {
    const voters = acceptors.filter((one) => sameBallot(one.acceptedBallot, ballot)).map(({ node }) => node);
    const isEarly = isBallot(ballot) && ballots.every((one) => compareBallots(ballot, one) <= 0);
    return isEarly && isQuorum(quorum, 2, proposers, voters);
  });
}
