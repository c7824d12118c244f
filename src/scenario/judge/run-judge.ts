/**
 * The verdict on a run, for `run`, `replay`, `compare`, the library, lessons and challenges: its expectations, its history,
 * and what it left untested.
 */
import { LINEARIZABILITY } from '#cluster/checks/linearizability/check.ts';
import type { RunEvent } from '#cluster/events/events.ts';
import type { RunHeader } from '#cluster/setup/run.ts';
import type { ExpectationState } from '#cluster/replay/timeline.ts';
import { protocolOf } from '#protocols/kits.ts';
import { disasterOf } from '#protocols/proofs.ts';
import { programOf } from '#protocols/program/config.ts';
import { ExpectationJudge, type Expected } from '../expectations/expect.ts';
import { expectsViolation, isAboutLinearizability, type Expectation } from '../expectations/expectations.ts';
import { brokenIn, gapsIn, warningsOf } from './expectation-findings.ts';
import type { Failure, Gap } from './verdict.ts';
import { ExpectedDamage } from './expected-damage.ts';
import { HistoryJudge, type HistoryVerdict } from './history-verdict.ts';

export const NOT_LINEARIZABLE = `What clients saw is not linearizable. If that is intended, expect "${LINEARIZABILITY} violated"`;

export interface RunVerdict {
  readonly expectations: readonly ExpectationState[];
  /** Absent without clients, and for a user's program, whose outcome covers the history. */
  readonly history: HistoryVerdict | undefined;
  /** Whether an expected violation explains wrong replies, also those that are still to come. */
  readonly excusesHistory: boolean;
  /** What the verdicts on expectations lack, such as evidence. */
  readonly doubts: readonly string[];
  /** Those, and a warning for everything that has no verdict. */
  readonly warnings: readonly string[];
}

export class RunJudge {
  readonly expectations: ExpectationJudge;
  /** One expected violation excuses those of other live checks, which usually follow from it. */
  readonly expectsViolation: boolean;
  readonly history: HistoryJudge;
  readonly #expectsOnlyWrongReplies: boolean;
  readonly #disaster: string;
  readonly #isProgram: boolean;
  readonly #hasClients: boolean;
  readonly #list: readonly Expectation[];
  readonly #expectedDamage: ExpectedDamage;

  /** @param from continues with a copy of this judge of the same run */
  constructor(header: RunHeader, expected: Expected | null, moment?: (us: number) => string, from?: RunJudge) {
    const list = (this.#list = expected?.list ?? []);
    this.#expectedDamage = new ExpectedDamage(list, from && from.#expectedDamage);
    this.expectations = new ExpectationJudge(
      expected ?? { list, until: Infinity, run: header },
      protocolOf(header),
      from?.expectations.save(),
      moment,
    );
    const violations = list.filter(({ subject }) => expectsViolation(subject));
    this.expectsViolation = violations.length > 0;
    this.#expectsOnlyWrongReplies = this.expectsViolation && violations.every(isAboutLinearizability);
    this.#disaster = disasterOf(header.protocol);
    const isProgram = (this.#isProgram = programOf(header) !== null);
    this.#hasClients = header.clients > 0;
    this.history = from?.history.fork() ?? new HistoryJudge(header, isProgram);
  }

  /** Every event of the run must be passed, in order. */
  take(event: RunEvent): void {
    this.expectations.take(event);
    if (this.#hasClients) this.history.take(event);
    this.#expectedDamage.take(event);
  }

  /** Tell `expectations` first how far the run has come. */
  verdict(): RunVerdict {
    const expectations = this.expectations.states();
    const history = this.history.verdict();
    const isTold = this.#isProgram || this.expectations.tellsHistory(history.verdict);
    const excusesHistory = this.#hasClients && this.#expectedDamage.covers(this.history);
    const unexplained = history.verdict === 'violation' && !excusesHistory && !isTold ? [NOT_LINEARIZABLE] : [];
    const doubts = expectations.flatMap((one) => (one.warning === undefined ? [] : warningsOf(one)));
    // A forewarning that came true has the line in the file.
    const placed = expectations.flatMap((one, index) => {
      if (one.warning === undefined) return [];
      const { forewarning } = this.#list[index]!;
      return forewarning?.message === one.warning ? forewarning.text : warningsOf(one);
    });
    const unjudged = [
      ...expectations.flatMap((one) => (one.warning === undefined ? warningsOf(one) : [])),
      ...(history.verdict === 'unknown' && !isTold ? [history.text] : []),
    ];
    return {
      expectations,
      history: this.#hasClients && !this.#isProgram ? history : undefined,
      excusesHistory,
      doubts,
      warnings: [...placed, ...unexplained, ...unjudged],
    };
  }

  /**
   * Returns what fails the run, and what it left unjudged. Tell `expectations` first how far the run has come.
   * @param violations those of the live checks
   * @param missed a clause for each command that was skipped, refused or never ran
   */
  findings(
    violations: readonly { readonly check: string }[],
    missed: readonly string[] = [],
  ): { readonly failures: Failure[]; readonly gaps: Gap[] } {
    const states = this.expectations.states();
    const history = this.#hasClients ? this.history.verdict() : null;
    const failures = brokenIn(states);
    const gaps = gapsIn(states, missed);
    if (violations.length > 0 && !this.expectsViolation)
      failures.push({ kind: 'violation', text: `${violations[0]!.check} was violated` });
    // A wrong reply follows from two decided values, and never leads to them.
    if (this.#expectsOnlyWrongReplies && violations.some(({ check }) => check === this.#disaster))
      failures.push({ kind: 'violation', text: `${this.#disaster} was violated` });
    if (history?.verdict === 'violation' && !this.#expectedDamage.covers(this.history))
      failures.push({ kind: 'violation', text: history.why });
    if (history?.verdict === 'unknown' && !this.expectations.tellsHistory('unknown'))
      gaps.push({ text: `what clients saw was not checked: ${history.why}`, requirement: 'requireComplete' });
    return { failures, gaps };
  }
}
