import { expect, it } from 'vitest';
import { usualFaults } from '#features/fuzz/program/target.ts';
import { TestTally } from '#features/fuzz/test/tally.ts';
import type { TestRequest } from '#features/fuzz/test/test.ts';
import { verdictOf } from '#renderer/features/fuzz/lab-text.ts';
import type { LabJobState } from '#renderer/features/fuzz/lab.ts';

const request: TestRequest = {
  ...{ type: 'test', protocol: 'program', mutant: null, mode: 'lock-step', seed: 1, seconds: 1 },
  program: { command: './node', firstName: 1, faults: usualFaults, instances: 1 },
};

function shownAfter(rounds: number, isCancelled = false) {
  const tally = new TestTally(request);
  for (let i = 0; i < rounds; i++) tally.add(tally.stages[1]!, [], { state: 'passed' });
  const test = { ...tally.report(null, isCancelled), text: 'Reworded, with no colon' };
  return verdictOf({ state: 'over', request, progress: { test } } as unknown as LabJobState);
}

it('the verdict of a test has a title and a reason, and lists apart what was not checked', () => {
  expect(shownAfter(1)).toMatchObject({
    title: 'Incomplete',
    text: expect.stringMatching(/^No violation was found.*Allow more seconds\.$/),
    lists: [
      { title: 'Not checked', items: expect.arrayContaining([expect.stringContaining('needs the label')]) },
      { title: 'Limits of this test', items: [expect.stringContaining('faults were not tried')] },
    ],
  });
  expect(shownAfter(1, true).title).toBe('Interrupted');
});

it('a test without a round does not say that the program lacks labels', () => {
  expect(JSON.stringify(shownAfter(0))).not.toContain('label');
});
