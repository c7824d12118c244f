/** Turns what a test has found into its verdict, by the rule of every command. */
import { decide, type Demands, type Requirement } from '#scenario/judge/verdict.ts';
import type { TestEnding, TestFindings } from './report.ts';

const FAILURE_KINDS = { violation: 'violation', 'program-failed': 'program', 'not-deterministic': 'diverged' } as const;

/** @param reason the clause of the verdict, and then its notes, one a line */
export function failedWith(failed: NonNullable<TestFindings['failed']>, reason: string): TestFindings {
  const [text = '', ...notes] = reason.split('\n');
  // Synod can only wait so long, so a lack of service proves no failure. It ends the test, and no option accepts that.
  const found = failed === 'no-service' ? { gaps: [{ text }] } : { failures: [{ kind: FAILURE_KINDS[failed], text }] };
  return { failed, passed: '', notes, ...found };
}

export function concludeTest(
  findings: TestFindings,
  demands: Demands,
  spell: ((requirement: Requirement) => string) | null,
): TestEnding {
  const conclusion = decide(findings, demands, findings.passed, spell);
  return {
    verdict: findings.failed ?? (conclusion.state === 'passed' ? 'passed' : 'incomplete'),
    text: [conclusion.text, ...findings.notes].join('\n'),
    conclusion,
    findings,
  };
}
