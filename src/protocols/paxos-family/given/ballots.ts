/** Reads and writes the ballots of a given state. */
import { nodeList } from '#protocols/kit/face/listing.ts';
import { GIVEN_ROUND_MAX, isNone, mustBe, pathOf } from '#protocols/kit/given.ts';
import { nameOf, ProtocolError, type Json, type NodeId } from '#protocols/kit/protocol.ts';
import { formatBallot, isBallot, NO_BALLOT, type Ballot } from '../ballot.ts';

export const promiseSchema: Json = {
  anyOf: [{ type: 'string' }, { type: 'number' }, { type: 'null' }],
  description: 'The promised ballot, such as `3.2`, or `none`.',
};

/** Also accepts plain ballot numbers (1, 2, 3), as in textbooks, and assigns them to the first proposer. */
export function readBallot(path: string, given: unknown, proposers: readonly NodeId[]): Ballot {
  const [, round, node = proposers[0]] = (typeof given !== 'object' && /^(\d+)(?:\.(\d+))?$/.exec(String(given))) || [];
  const ballot = { round: Number(round), node: Number(node) };
  if (!(ballot.round >= 1 && ballot.round <= GIVEN_ROUND_MAX))
    throw mustBe(
      path,
      `a ballot such as ${formatBallot({ round: 3, node: 2 })} (round 3 of ${nameOf(2)}), with a round from 1 to ${GIVEN_ROUND_MAX}`,
      given,
    );
  if (proposers.includes(ballot.node)) return ballot;
  throw new ProtocolError(
    path,
    `is round ${round} of ${nameOf(Number(node))}, but only ${nodeList(proposers)} can propose`,
  );
}

/** Returns `undefined` if the promise is omitted. */
export function readPromise(node: NodeId, given: unknown, proposers: readonly NodeId[]): Ballot | undefined {
  if (given === undefined) return undefined;
  return isNone(given) || String(given) === '0' ? NO_BALLOT : readBallot(pathOf(node, 'promised'), given, proposers);
}

export function promiseText(promised: Ballot): string {
  return isBallot(promised) ? formatBallot(promised) : 'none';
}

/** Returns the ballot in a field of the editor, or `null` while the text is not one. */
export function ballotTyped(text: string): Ballot | null {
  const [, round, node = 1] = /^([1-9]\d*)(?:\.([1-9]|1[0-5]))?$/.exec(text) ?? [];
  return round === undefined ? null : { round: Number(round), node: Number(node) };
}

/** Returns the highest round that a proposer used for any of the ballots, or 0. */
export function lastRoundOf(proposer: NodeId, ballots: readonly Ballot[]): number {
  return Math.max(0, ...ballots.flatMap(({ round, node }) => (node === proposer ? round : [])));
}
