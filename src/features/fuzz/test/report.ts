import type { Coverage } from '#protocols/program/checks/facts.ts';

export interface StageReport {
  readonly name: string;
  readonly state: 'waiting' | 'running' | 'passed' | 'failed' | 'undecided' | 'skipped' | 'not run';
  /** The rounds in which the stage's faults struck, every check passed and service returned. */
  readonly rounds: number;
  readonly operations: { readonly invoked: number; readonly answered: number };
  readonly text: string;
}

export interface PartReport {
  readonly name: string;
  readonly state: 'passed' | 'failed' | 'undecided' | 'not tested';
}

export interface TraceReport {
  readonly name: string;
  /** `not played`: the program works in another way than the trace assumes. `skipped`: the options rule it out. */
  readonly state: 'passed' | 'failed' | 'not played' | 'skipped';
}

export type TestVerdict = 'passed' | 'violation' | 'no-service' | 'program-failed' | 'not-deterministic' | 'incomplete';

export interface TestReport {
  /** Null while the test runs. */
  readonly verdict: TestVerdict | null;
  /** Empty while the test runs. */
  readonly text: string;
  /** `text` in two parts, such as `Failed` and `the program is not safe.` */
  readonly words?: { readonly outcome: string; readonly reason: string };
  readonly stages: readonly StageReport[];
  /** Only for a program that decides values. The list ends at a failure. */
  readonly traces?: readonly TraceReport[];
  /** The parts of a lab, once its test has ended. `text` lists them too. */
  readonly parts?: readonly PartReport[];
  /** Summed over all rounds; absent if the program did not start. */
  readonly reached?: Coverage;
  readonly unchecked: readonly string[];
  readonly warnings: readonly string[];
}

export function verdictWords(outcome: string, reason: string): Pick<TestReport, 'text' | 'words'> {
  return { text: `${outcome}: ${reason}`, words: { outcome, reason } };
}
