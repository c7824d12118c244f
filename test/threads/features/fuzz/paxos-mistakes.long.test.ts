import { expect, test } from 'vitest';
import { correctSubjects, faultySubjects, testsOf } from '#test/support/programs/paxos-subjects.ts';

test.each(faultySubjects)('the default test finds $name', async (subject) => {
  // Only a wrong reply shows some bugs of the register example, which takes longer than a broken rule.
  const [{ report }] = await testsOf(subject, 1, subject.files ? 200 : 20);
  expect(report.verdict).toBe('violation');
});

test.each(correctSubjects)('the default test passes $name', async (subject) => {
  const [{ report, finding }] = await testsOf(subject, 1, 25);
  expect(finding?.violation.text).toBeUndefined();
  expect(report.verdict).toBe('passed');
});
