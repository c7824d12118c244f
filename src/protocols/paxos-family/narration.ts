/** The clauses that the logs of Paxos and Multi-Paxos share. */
import { activity, verb, type Activity, type ValueWord } from '../kit/face/activity.ts';
import { alike, has, type Heard, type Wording } from '../kit/face/narrator.ts';
import type { NodeId } from '../kit/protocol.ts';
import { formatBallot, type Ballot } from './ballot.ts';

type Refusal = { readonly ballot: Ballot; readonly promised: Ballot };

/** An answer is late if its ballot has been given up. */
export const answerNoun = (noun: string, isLate: boolean): string => (isLate ? `late ${noun}` : noun);

export function promisesHeard<Answer extends { readonly ballot: Ballot }>(
  promises: readonly Heard<Answer>[],
  who: Wording['who'],
  isLate: (promise: Answer) => boolean,
): string[] {
  return alike(
    promises,
    ({ ballot }) => `for ${formatBallot(ballot)}`,
    (about, from, first) => has(answerNoun('promise', isLate(first)), about, from, who),
  );
}

export function refusalsHeard(refusals: readonly Heard<Refusal>[], who: Wording['who']): string[] {
  return alike(
    refusals,
    ({ ballot, promised }) => `${formatBallot(ballot)} ${formatBallot(promised)}`,
    (_, from, { ballot, promised }) =>
      `has been refused in ${formatBallot(ballot)} by ${who(from)}, which promised ${formatBallot(promised)}`,
  );
}

/** The short lines of one instance of Paxos, whether Synod's or a program's. */
export const instanceActivities = {
  prepare: (slot: number, ballot: Ballot, wanted?: string): Activity =>
    wanted === undefined
      ? activity('prepare', [formatBallot(ballot)], { slot, tries: 'again' })
      : activity('want', [{ slot, value: wanted }, ',', verb('prepare'), formatBallot(ballot)], {
          slot,
          tries: 'first',
        }),
  promise: (slot: number, ballot: Ballot, to: NodeId, vote?: string): Activity =>
    activity(
      'promise',
      [formatBallot(ballot), ...(vote === undefined ? [] : [',', verb('report'), { slot, value: vote }])],
      {
        slot,
        tryOf: to,
      },
    ),
  accept: (asks: ValueWord & { readonly rank: Ballot }): Activity =>
    activity('ask', ['to accept', asks], { slot: asks.slot, asks }),
  accepted: (vote: ValueWord & { readonly rank: Ballot }): Activity => activity('accept', [vote], { slot: vote.slot }),
  nack: (slot: number, ballot: Ballot, to: NodeId): Activity =>
    activity('refuse', [formatBallot(ballot)], { slot, tryOf: to, isSetback: true }),
  learned: ({ slot, value }: ValueWord): Activity => activity('learn', [{ slot, value }], { slot }),
};
