/** The promises and votes of one slot in a practice state, and what a quorum of them reports. */
import { placesOf } from '#protocols/kit/practice.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { majorityOf } from '#protocols/kit/votes/quorum.ts';
import { shuffled, type Random } from '#util/random.ts';
import { compareBallots, sameBallot, type Ballot } from '../ballot.ts';

export interface SlotVote {
  readonly ballot: Ballot;
  readonly value: string;
}

export interface SlotAcceptor {
  readonly node: NodeId;
  readonly promised: Ballot;
  readonly vote: SlotVote | null;
  /** Whether it has voted in a later slot of a log. A leader that hears of that fills this slot at once. */
  readonly hasLaterVote: boolean;
}

/** The value that fills a gap in a log. */
export const GAP_FILLER = 'no-op';

export function nodesOf(acceptors: readonly SlotAcceptor[]): NodeId[] {
  return acceptors.map(({ node }) => node);
}

/** The votes, from the highest ballot to the lowest. */
export function votesOf(acceptors: readonly SlotAcceptor[]): SlotVote[] {
  return acceptors.flatMap(({ vote }) => vote ?? []).sort((a, b) => compareBallots(b.ballot, a.ballot));
}

/** The different values, from that of the highest vote down. */
export function valuesOf(acceptors: readonly SlotAcceptor[]): string[] {
  return [...new Set(votesOf(acceptors).map(({ value }) => value))];
}

/** What a proposer must send after promises from the quorum; null if it is free. */
export function boundValueOf(quorum: readonly SlotAcceptor[]): string | null {
  return valuesOf(quorum)[0] ?? (quorum.some(({ hasLaterVote }) => hasLaterVote) ? GAP_FILLER : null);
}

export function holdersOf(acceptors: readonly SlotAcceptor[], value: string): SlotAcceptor[] {
  return acceptors.filter(({ vote }) => vote?.value === value);
}

/** The value with the most votes, in whatever ballots. The highest ballot breaks a tie. */
export function commonestOf(acceptors: readonly SlotAcceptor[]): string | undefined {
  return valuesOf(acceptors).sort((a, b) => holdersOf(acceptors, b).length - holdersOf(acceptors, a).length)[0];
}

/** The vote that a majority of `count` acceptors has cast in one ballot, as far as these show it. */
export function chosenVote(acceptors: readonly SlotAcceptor[], count = acceptors.length): SlotVote | undefined {
  return votesOf(acceptors).find(
    ({ ballot }, _, all) => all.filter((one) => sameBallot(one.ballot, ballot)).length >= majorityOf(count),
  );
}

/** All smallest majorities, in a random order. */
export function quorumsOf<T>(acceptors: readonly T[], random: Random): T[][] {
  const subsets = acceptors.reduce<T[][]>((found, one) => [...found, ...found.map((some) => [...some, one])], [[]]);
  return shuffled(
    random,
    subsets.filter(({ length }) => length === majorityOf(acceptors.length)),
  );
}

/** A member whose next ballot is above every promise of the quorum: one that has promised the highest round. */
export function proposerIn(quorum: readonly SlotAcceptor[]): NodeId {
  return quorum.toSorted((a, b) => b.promised.round - a.promised.round)[0]!.node;
}

/** Identifies the votes, whatever the names of servers, ballots and values. `mark` tells some acceptors apart. */
export function keyOf(acceptors: readonly SlotAcceptor[], mark: (one: SlotAcceptor) => string = () => ''): string {
  const values = valuesOf(acceptors);
  const placeOf = placesOf(
    votesOf(acceptors).map(({ ballot }) => ballot),
    compareBallots,
  );
  return acceptors
    .map(
      (one) =>
        `${one.vote ? [placeOf(one.vote.ballot), values.indexOf(one.vote.value)] : one.hasLaterVote}${mark(one)}`,
    )
    .sort()
    .join('/');
}

export function islandsOf(acceptors: readonly SlotAcceptor[], quorum: readonly SlotAcceptor[]): NodeId[][] {
  return [nodesOf(quorum), nodesOf(acceptors.filter((one) => !quorum.includes(one)))];
}
