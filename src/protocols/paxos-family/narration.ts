/** The clauses that the logs of Paxos and Multi-Paxos share. */
import { alike, has, type Heard, type Wording } from '../kit/face/narrator.ts';
import { formatBallot, type Ballot } from './ballot.ts';

type Refusal = { readonly ballot: Ballot; readonly promised: Ballot };

export function promisesHeard(promises: readonly Heard<{ readonly ballot: Ballot }>[], who: Wording['who']): string[] {
  return alike(
    promises,
    ({ ballot }) => `for ${formatBallot(ballot)}`,
    (about, from) => has('promise', about, from, who),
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
