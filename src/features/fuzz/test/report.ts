import type { Coverage } from '#protocols/program/checks/facts.ts';
import type { Conclusion, Findings } from '#scenario/judge/verdict.ts';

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

export interface TestFindings extends Findings {
  /** How the program has failed a round, if it has. */
  readonly failed: Exclude<TestVerdict, 'passed' | 'incomplete'> | null;
  /** What a pass has shown, as a clause. */
  readonly passed: string;
  /** Lines that explain the verdict, or say what to do. */
  readonly notes: readonly string[];
}

export interface TestReport {
  /** Null while the test runs. */
  readonly verdict: TestVerdict | null;
  /** The line of the conclusion, and then the notes. Empty while the test runs. */
  readonly text: string;
  /** Both are absent while the test runs. A command concludes again from the findings, with its user's options. */
  readonly conclusion?: Conclusion;
  readonly findings?: TestFindings;
  readonly stages: readonly StageReport[];
  /** Only for a program that decides values. The list ends at a failure. */
  readonly traces?: readonly TraceReport[];
  /** The parts of a lab, once its test has ended. `text` lists them too. */
  readonly parts?: readonly PartReport[];
  /** Summed over all rounds; absent if the program did not start. */
  readonly reached?: Coverage;
  /** Every omission. The gaps are among the `warnings` too. */
  readonly unchecked: readonly string[];
  readonly warnings: readonly string[];
}

/** What the report of a test has once it has ended. */
export interface TestEnding extends Required<Pick<TestReport, 'text' | 'conclusion' | 'findings'>> {
  readonly verdict: TestVerdict;
}

/** Something that a test did not check. */
export interface Omission {
  readonly text: string;
  /** A gap applies to this program and these options, and fails `--strict`. Any other is a limit of the test. */
  readonly isGap: boolean;
  /** Set if the verdict names the gap itself, so that only the option for it decides. */
  readonly isInVerdict?: boolean;
}

export const gap = (text: string): Omission => ({ text, isGap: true });
export const limit = (text: string): Omission => ({ text, isGap: false });

/** The lists to show, with each sentence in one of them. All but the first fail `--strict`. */
export function reportLists({ unchecked, warnings }: Pick<TestReport, 'unchecked' | 'warnings'>) {
  return [
    { title: 'Limits of this test', items: unchecked.filter((text) => !warnings.includes(text)) },
    { title: 'Not checked', items: unchecked.filter((text) => warnings.includes(text)) },
    { title: 'Warnings', items: warnings.filter((text) => !unchecked.includes(text)) },
  ].filter(({ items }) => items.length > 0);
}
