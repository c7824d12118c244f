import type { Breach } from '../face/face.ts';

/** The harm to a client, by the name of the check that reports it. */
export const clientHarms: { readonly [check: string]: Breach } = {
  OnceInEffect: {
    headline: 'A client was given a wrong answer',
    rule: 'an operation takes effect once, and its client is told that result',
    kind: 'harm',
  },
  IdsUnique: { headline: 'Two transactions have the same ID', rule: 'every transaction has its own ID', kind: 'harm' },
  IdsNeverFall: {
    headline: 'A client was given an older ID than before',
    rule: 'a client’s transaction IDs rise',
    kind: 'harm',
  },
};

/** Whether a violation of `check` is actual harm, not just a risk. `disaster` names the protocol's agreement check. */
export function isHarm({ disaster }: { readonly disaster: string }, check: string): boolean {
  return check === disaster || check in clientHarms;
}
