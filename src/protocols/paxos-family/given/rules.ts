/** The rules that the acceptors of one instance always obey (*Paxos Made Simple*, section 2.2). */
import { BrokenRule } from '#protocols/kit/given.ts';
import { nodeList } from '#protocols/kit/face/listing.ts';
import { nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import { isQuorum, type QuorumSystem } from '#protocols/kit/votes/quorum.ts';
import { compareBallots, formatBallot, isBallot, NO_BALLOT, sameBallot, type Ballot } from '../ballot.ts';

export const rules = [
  { name: 'PromiseCoversVote', meaning: 'An acceptor’s promise is at least the ballot of its vote.' },
  { name: 'OneValuePerBallot', meaning: 'All votes in a ballot are for the same value.' },
  {
    name: 'PromisedByQuorum',
    meaning: 'A ballot has a vote only if a phase-1 quorum promised that ballot or a higher one.',
  },
  {
    name: 'SafeValue',
    meaning: 'A ballot’s value is that of the highest vote that its quorum reported, if it reported any (P2c).',
  },
] as const;

/** An acceptor's promise, and its last vote in one instance or slot. */
export interface Acceptor {
  readonly node: NodeId;
  readonly promised: Ballot;
  /** `NO_BALLOT` if it has not voted. */
  readonly acceptedBallot: Ballot;
  readonly acceptedValue: string;
}

export interface Instance {
  readonly acceptors: readonly Acceptor[];
  /** The nodes that may propose, ascending. */
  readonly proposers: readonly NodeId[];
  readonly quorum: QuorumSystem;
  /** The instance's slot, if it is one of a log. */
  readonly slot?: number;
}

const quote = (value: string): string => JSON.stringify(value);

/** Each returns how an acceptor's vote breaks the rule, or `null`. */
const checks: Record<(typeof rules)[number]['name'], (instance: Instance, voter: Acceptor) => string | null> = {
  PromiseCoversVote(_, { promised, acceptedBallot }) {
    if (compareBallots(promised, acceptedBallot) >= 0) return null;
    return `it has promised ${isBallot(promised) ? `only ${formatBallot(promised)}` : 'nothing'}. Accepting a ballot also promises it`;
  },
  OneValuePerBallot(instance, { node, acceptedBallot, acceptedValue }) {
    const other = rivalAt(instance, acceptedBallot, acceptedValue);
    if (other === undefined || other.node > node) return null;
    return `${nameOf(other.node)} accepted ${quote(other.acceptedValue)} in the same ballot`;
  },
  PromisedByQuorum(instance, { acceptedBallot }) {
    const promisers = promisersOf(instance, acceptedBallot);
    if (isPhase1Quorum(instance, promisers)) return null;
    return `only ${nodeList(nodesOf(promisers))} promised that much, which is not a quorum. Raise the promises of others, or leave them out`;
  },
  SafeValue(instance, { acceptedBallot: ballot, acceptedValue: value }) {
    const safe = highestSafe(instance, ballot, value);
    if (sameBallot(safe, ballot)) return null;
    const reports = promisersOf(instance, ballot).filter((one) => votedBetween(one, safe, ballot));
    return `every quorum that can have promised it reports another value, which the proposer must adopt: ${reports.map(voteText).join('; ')}`;
  },
};

export function brokenRule(instance: Instance): BrokenRule | null {
  const voters = instance.acceptors
    .filter(({ acceptedBallot }) => isBallot(acceptedBallot))
    .sort((a, b) => compareBallots(a.acceptedBallot, b.acceptedBallot));
  for (const { name } of rules) {
    for (const voter of voters) {
      const but = checks[name](instance, voter);
      if (but !== null) return brokenBy(name, instance, voter, but);
    }
  }
  return null;
}

/** Blames an acceptor's vote for a broken rule. */
export function brokenBy(rule: string, { slot }: Instance, voter: Acceptor, but: string): BrokenRule {
  const [field, place] = slot === undefined ? ['accepted', ''] : [`accepted.${slot - 1}`, `in slot ${slot}, `];
  return new BrokenRule(rule, voter.node, field, `${place}${voteText(voter)}, but ${but}`);
}

/**
 * Returns the highest ballot up to `limit` in which `value` could have been proposed. A disk shows only the last vote,
 * so the value may have passed through ballots that left no trace. All ballots between two that the disks mention are
 * equivalent, so only the first is tried.
 */
function highestSafe(instance: Instance, limit: Ballot, value: string): Ballot {
  const ballots = instance.acceptors
    .flatMap(({ promised, acceptedBallot }) => [promised, acceptedBallot].filter(isBallot))
    .flatMap((ballot) => [ballot, nextBallot(instance, ballot)])
    .filter((ballot) => compareBallots(ballot, limit) <= 0 && rivalAt(instance, ballot, value) === undefined)
    .sort(compareBallots);
  let safe = NO_BALLOT;
  for (const ballot of ballots) {
    const agreeing = promisersOf(instance, ballot).filter((one) => !votedBetween(one, safe, ballot));
    if (isPhase1Quorum(instance, agreeing)) safe = ballot;
  }
  return safe;
}

function nextBallot({ proposers }: Instance, { round, node }: Ballot): Ballot {
  const next = proposers.find((one) => one > node);
  return next === undefined ? { round: round + 1, node: proposers[0]! } : { round, node: next };
}

function votedBetween({ acceptedBallot }: Acceptor, low: Ballot, high: Ballot): boolean {
  return compareBallots(low, acceptedBallot) < 0 && compareBallots(acceptedBallot, high) < 0;
}

function rivalAt({ acceptors }: Instance, ballot: Ballot, value: string): Acceptor | undefined {
  return acceptors.find((one) => sameBallot(one.acceptedBallot, ballot) && one.acceptedValue !== value);
}

function promisersOf({ acceptors }: Instance, ballot: Ballot): Acceptor[] {
  return acceptors.filter(({ promised }) => compareBallots(promised, ballot) >= 0);
}

function isPhase1Quorum({ quorum, acceptors }: Instance, present: readonly Acceptor[]): boolean {
  return isQuorum(quorum, 1, nodesOf(acceptors), nodesOf(present));
}

function nodesOf(acceptors: readonly Acceptor[]): NodeId[] {
  return acceptors.map(({ node }) => node);
}

function voteText({ node, acceptedBallot, acceptedValue }: Acceptor): string {
  return `${nameOf(node)} accepted ${quote(acceptedValue)} in ballot ${formatBallot(acceptedBallot)}`;
}
