/** Decides whether an expected violation explains a history that is not linearizable. */
import type { RunEvent } from '#cluster/events/events.ts';
import { coversHistory, expectsViolation, type Expectation } from '../expectations/expectations.ts';
import type { HistoryJudge } from './history-verdict.ts';

/** The checks that fail when committed data is lost, forked or wrongly applied. The others guard rules that clients cannot see. */
const DATA_CHECKS: ReadonlySet<string> = new Set(
  [
    ['Agreement', 'Consensus', 'StateMachineSafety', 'SameState', 'Validity', 'Integrity'],
    ['ChosenStays', 'LeaderCompleteness', 'PrimaryIntegrity', 'CommittedHistory'],
    ['ChosenByQuorum', 'CommittedByMajority', 'CommittedByQuorum'],
    ['AppliedInOrder', 'TotalOrder', 'OnceInEffect', 'IdsUnique', 'IdsNeverFall'],
  ].flat(),
);

export class ExpectedDamage {
  readonly #expected: readonly Expectation[];
  #lastReply = -1;
  /** The event at which data was first damaged. */
  #damage: number | null = null;

  constructor(list: readonly Expectation[], from?: ExpectedDamage) {
    this.#expected = list.filter(({ subject }) => expectsViolation(subject));
    if (from !== undefined) [this.#lastReply, this.#damage] = [from.#lastReply, from.#damage];
  }

  take(event: RunEvent): void {
    if (event.type === 'return') this.#lastReply = event.seq;
    // A wrong reply precedes the violation that reports it.
    if (event.type === 'violation' && DATA_CHECKS.has(event.check))
      this.#damage ??= event.events.includes(this.#lastReply) ? this.#lastReply : event.seq;
  }

  /** Damage explains only the replies that come after it. */
  covers(history: HistoryJudge): boolean {
    if (this.#expected.some(coversHistory)) return true;
    return this.#damage !== null && this.#expected.some(isAboutData) && !history.isViolatedBefore(this.#damage);
  }
}

function isAboutData({ subject }: Expectation): boolean {
  const check = subject.type === 'occurs' && subject.pattern.type === 'violated' ? subject.pattern.check : null;
  return check === null || DATA_CHECKS.has(check);
}
