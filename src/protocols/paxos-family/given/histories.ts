/**
 * Searches for a history that leads to given promises and votes (*Paxos Made Simple*, sections 2.2 and 3).
 *
 * An acceptor's promise never falls, so every run can be reordered ballot by ballot, and an acceptor can have promised
 * every ballot up to its given promise. A disk shows only the last vote, so the search also tries earlier votes that
 * were overwritten since. Only those for a value that a later ballot proposes can help.
 */
import type { NodeId } from '#protocols/kit/protocol.ts';
import { combinations, type Spend } from '#protocols/kit/reachability.ts';
import { isQuorumMask } from '#protocols/kit/votes/quorum.ts';
import { compareBallots, isBallot, sameBallot, type Ballot } from '../ballot.ts';
import { distinctBallots } from './promises.ts';
import type { PastProposal } from './replay.ts';
import type { Acceptor, Instance } from './rules.ts';

/** A set of acceptors, as a bit mask (1 << node). */
type Acceptors = number;

/** The acceptors' last votes in one instance, from the lowest ballot up. Neighbours have different values. */
type Votes = readonly { readonly value: string; readonly voters: Acceptors }[];

/** The proposals that lead to some votes, the last one first. */
interface Trail {
  readonly votes: Votes;
  readonly length: number;
  readonly last: {
    readonly ballot: Ballot;
    readonly value: string;
    readonly heard: Acceptors;
    readonly voters: Acceptors;
    readonly before: Trail;
  } | null;
}

/** What the votes of an instance can be, by their JSON. */
type Possible = ReadonlyMap<string, Trail>;

/** A history's proposals, or the first ballot whose votes no history explains. */
export type SearchResult = { readonly proposals: readonly PastProposal[] } | { readonly unexplained: Ballot };

/**
 * The sets of promises that a leader has as they arrive, from the first quorum on. It proposes in each slot with one of
 * them. `null` if there is one instance, which may use any quorum.
 */
type Arrivals = readonly Acceptors[] | null;

/** A ballot that the state mentions, or the `count` unmentioned ballots before it. */
interface Stretch {
  readonly ballot: Ballot;
  readonly isGap: boolean;
  readonly count: number;
  readonly promisers: Acceptors;
}

const maskOf = (acceptors: readonly { node: NodeId }[]): Acceptors =>
  acceptors.reduce((mask, { node }) => mask | (1 << node), 0);

/**
 * @param instances at least one; they share acceptors, promises and leaders
 * @param overwrittenMax the most votes of one ballot and instance that may have been overwritten
 */
export function findHistory(instances: readonly Instance[], overwrittenMax: number, spend: Spend): SearchResult {
  const search = new BallotSearch(instances, overwrittenMax, spend);
  const start = instances.map((): Possible => new Map([['[]', { votes: [], length: 0, last: null }]]));
  return search.continues(0, start)
    ? { proposals: search.proposals }
    : { unexplained: search.stretches[search.furthest]!.ballot };
}

function ballotBefore({ round, node }: Ballot, distance: number, proposers: readonly NodeId[]): Ballot {
  const place = round * proposers.length + proposers.indexOf(node) - distance;
  return { round: Math.floor(place / proposers.length), node: proposers[place % proposers.length]! };
}

function stretchesOf(instances: readonly Instance[]): Stretch[] {
  const { acceptors, proposers } = instances[0]!;
  const voted = distinctBallots(
    instances.flatMap((one) => one.acceptors.map(({ acceptedBallot }) => acceptedBallot)).filter(isBallot),
  );
  const promised = acceptors
    .map((one) => one.promised)
    .filter((one) => voted.length > 0 && compareBallots(voted[0]!, one) < 0 && compareBallots(one, voted.at(-1)!) < 0);
  const place = ({ round, node }: Ballot): number => round * proposers.length + proposers.indexOf(node);
  return distinctBallots([...voted, ...promised]).flatMap((ballot, at, all) => {
    const promisers = maskOf(acceptors.filter((one) => compareBallots(one.promised, ballot) >= 0));
    const own = { ballot, isGap: false, count: 1, promisers };
    return at === 0 ? [own] : [{ ...own, isGap: true, count: place(ballot) - place(all[at - 1]!) - 1 }, own];
  });
}

class BallotSearch {
  readonly stretches: readonly Stretch[];
  /** The last stretch that any history has reached. */
  furthest = 0;
  /** The history, once `continues` has succeeded. */
  proposals: readonly PastProposal[] = [];
  readonly #instances: readonly Instance[];
  readonly #nodes: readonly NodeId[];
  readonly #overwrittenMax: number;
  readonly #spend: Spend;
  readonly #failed = new Set<string>();

  constructor(instances: readonly Instance[], overwrittenMax: number, spend: Spend) {
    this.stretches = stretchesOf(instances);
    this.#instances = instances;
    this.#nodes = instances[0]!.acceptors.map(({ node }) => node);
    this.#overwrittenMax = overwrittenMax;
    this.#spend = spend;
  }

  /** Whether the stretches from `at` on can turn these votes into the given ones. */
  continues(at: number, possible: readonly Possible[]): boolean {
    const stretch = this.stretches[at];
    if (stretch === undefined) {
      this.proposals = possible.flatMap(([first], instance) => this.#proposalsOf(first![1], instance));
      return true;
    }
    this.furthest = Math.max(this.furthest, at);
    if (stretch.isGap) return this.#crosses(at, possible, this.#overwrittenMax === 0 ? 0 : stretch.count) === true;
    const key = keyOf(at, possible);
    if (this.#failed.has(key)) return false;
    for (const arrivals of this.#arrivals(stretch.promisers)) {
      const next = this.#afterBallot(stretch, possible, arrivals);
      if (next === null) continue;
      if (this.continues(at + 1, next)) return true;
      // Without overwritten votes, all orders of arrival leave the same votes.
      if (this.#overwrittenMax === 0) break;
    }
    this.#failed.add(key);
    return false;
  }

  /**
   * Tries the ballots of a gap, each of which only adds possibilities. Returns `exhausted` if the search fails even
   * with all that any number of them can add, so that no other order is worth trying.
   */
  #crosses(at: number, possible: readonly Possible[], left: number): boolean | 'exhausted' {
    if (left === 0) return this.continues(at + 1, possible);
    const key = `${left} ${keyOf(at, possible)}`;
    if (this.#failed.has(key)) return false;
    let hasGrown = false;
    const gap = this.stretches[at]!;
    const ballot = ballotBefore(gap.ballot, left, this.#instances[0]!.proposers);
    for (const arrivals of this.#arrivals(gap.promisers)) {
      const next = this.#afterBallot({ ...gap, ballot }, possible, arrivals)!;
      const isGrown = next.some((votes, slot) => [...votes.keys()].some((one) => !possible[slot]!.has(one)));
      const found = isGrown && this.#crosses(at, next, left - 1);
      if (found !== false) return found;
      hasGrown ||= isGrown;
    }
    this.#failed.add(key);
    return !hasGrown && (this.continues(at + 1, possible) || 'exhausted');
  }

  #proposalsOf({ last }: Trail, instance: number): PastProposal[] {
    if (last === null) return [];
    const { ballot, value, voters, before } = last;
    const nodesIn = (mask: Acceptors): NodeId[] => this.#nodes.filter((node) => (mask & (1 << node)) !== 0);
    let { heard } = last;
    // A single instance needs no more than a quorum, and reads best with the proposer and its voters in it.
    const spare = this.#instances.length > 1 ? [] : [...nodesIn(~voters).reverse(), ...nodesIn(voters).reverse()];
    for (const node of spare.filter((one) => one !== ballot.node)) {
      const fewer = heard & ~(1 << node);
      if (this.#isQuorum(fewer) && allows(before.votes, value, fewer)) heard = fewer;
    }
    return [
      ...this.#proposalsOf(before, instance),
      { instance, ballot, value, heard: nodesIn(heard), voters: nodesIn(voters) },
    ];
  }

  #isQuorum(present: Acceptors): boolean {
    return isQuorumMask(this.#instances[0]!.quorum, 1, this.#nodes, present);
  }

  /** Yields every order in which the promises can arrive. The order within the first quorum makes no difference. */
  *#arrivals(promisers: Acceptors): Generator<Arrivals> {
    if (this.#instances.length === 1) {
      yield null;
      return;
    }
    const bits = this.#nodes.map((node) => 1 << node).filter((bit) => (promisers & bit) !== 0);
    const isFirst = (present: Acceptors): boolean =>
      this.#isQuorum(present) && bits.some((bit) => (present & bit) !== 0 && !this.#isQuorum(present & ~bit));
    function* from(sets: readonly Acceptors[]): Generator<Arrivals> {
      const present = sets.at(-1)!;
      if (present === promisers) yield sets;
      for (const bit of bits) if ((present & bit) === 0) yield* from([...sets, present | bit]);
    }
    for (let present = promisers; present > 0; present = (present - 1) & promisers) {
      this.#spend(0.25);
      if (isFirst(present)) yield* from([present]);
    }
  }

  /** Returns what each instance's votes can be after a ballot; `null` if the ballot cannot have its given votes. */
  #afterBallot(stretch: Stretch, possible: readonly Possible[], arrivals: Arrivals): Possible[] | null {
    const next: Possible[] = [];
    for (const [slot, { acceptors }] of this.#instances.entries()) {
      next.push(this.#afterProposal(stretch, acceptors, possible[slot]!, arrivals));
      if (next[slot]!.size === 0) return null;
    }
    return next;
  }

  #afterProposal(stretch: Stretch, acceptors: readonly Acceptor[], possible: Possible, arrivals: Arrivals): Possible {
    const { ballot, isGap, promisers } = stretch;
    const given = isGap ? [] : acceptors.filter(({ acceptedBallot }) => sameBallot(acceptedBallot, ballot));
    const later = acceptors.filter((one) => compareBallots(one.acceptedBallot, ballot) >= 0 && !given.includes(one));
    const values = new Set((given.length > 0 ? given : later).map(({ acceptedValue }) => acceptedValue));
    const next = new Map<string, Trail>();
    const add = (trail: Trail): void => {
      this.#spend(1);
      const key = JSON.stringify(trail.votes);
      if (trail.length < (next.get(key)?.length ?? Infinity)) next.set(key, trail);
    };
    for (const before of possible.values()) {
      this.#spend(1);
      if (given.length === 0) add(before);
      for (const value of values) {
        const heard = this.#quorumFor(before.votes, value, promisers, arrivals);
        if (heard === undefined) continue;
        const isNeeded = later.some(({ acceptedValue }) => acceptedValue === value);
        const most = isNeeded ? Math.min(later.length, this.#overwrittenMax) : 0;
        for (let count = given.length > 0 ? 0 : 1; count <= most; count++)
          for (const others of combinations(later, count)) {
            const voters = maskOf([...given, ...others]);
            const last = { ballot, value, heard, voters, before };
            add({ votes: withVotes(before.votes, value, voters), length: before.length + 1, last });
          }
      }
    }
    return next;
  }

  /** Returns a quorum that allows the value, if there is one. */
  #quorumFor(votes: Votes, value: string, promisers: Acceptors, arrivals: Arrivals): Acceptors | undefined {
    if (arrivals !== null) return arrivals.find((present) => allows(votes, value, present));
    const highest = votes.findLastIndex((one) => one.value === value && (one.voters & promisers) !== 0);
    const heard = votes.slice(highest + 1).reduce((present, { voters }) => present & ~voters, promisers);
    return this.#isQuorum(heard) ? heard : undefined;
  }
}

/** Whether these acceptors report no vote, or `value` as the highest (P2c). */
function allows(votes: Votes, value: string, present: Acceptors): boolean {
  return (votes.findLast(({ voters }) => (voters & present) !== 0)?.value ?? value) === value;
}

function keyOf(at: number, possible: readonly Possible[]): string {
  return `${at} ${possible.map((votes) => [...votes.keys()].sort().join()).join(' ')}`;
}

/** Returns the votes after some acceptors have voted in a higher ballot. */
function withVotes(votes: Votes, value: string, voters: Acceptors): Votes {
  const merged: Votes[number][] = [];
  for (const one of [...votes.map((old) => ({ ...old, voters: old.voters & ~voters })), { value, voters }]) {
    if (one.voters === 0) continue;
    const below = merged.at(-1)?.value === one.value ? merged.pop()!.voters : 0;
    merged.push({ value: one.value, voters: one.voters | below });
  }
  return merged;
}
