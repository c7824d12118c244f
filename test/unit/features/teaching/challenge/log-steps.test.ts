import { expect, test } from 'vitest';
import { brief, gradeLines, homework } from '#test/support/teaching/homework.ts';

const LOG = { protocol: 'raft', nodes: 5, commands: [], trace: [], until: '1 ms' };
const goal = ['"put x = 1" committed'];
const ALL = ['fire', 'deliver', 'request'];
const TYPED = ['n1 is elected in term 1 by n2, n3', 'n1 is asked to put x = 1', 'n1 replicates to all'];

const grade = (lines: string[], moves = ALL, trace: string[] = []) =>
  brief(gradeLines(homework({ ...LOG, trace }, { goal, moves }), lines));

test('single clicks cost what their typed line does', () => {
  const asking = ['nobody', 'n2', 'n3'].map((voter) => `n1 asks ${voter} for votes`);
  const copying = ['1 to n2', '2 to n2', '2 to n3'].map((what) => `n1 replicates ${what}`);
  expect([grade(TYPED), grade([...asking, TYPED[1]!, ...copying])]).toEqual(['solved in 3', 'solved in 3']);
  expect(grade(['n5 asks nobody for votes', ...TYPED])).toBe('solved in 4');
});

test.each(ALL)('an election and a write are forbidden without "%s"', (move) => {
  expect(
    grade(
      TYPED,
      ALL.filter((one) => one !== move),
    ),
  ).toBe('forbidden-move');
});

test('a request neither moves a client nor changes the members unless that is allowed', () => {
  const apart = ['n1, n2, n3 are cut off'];
  expect(grade(TYPED, ALL, apart)).toBe('forbidden-move');
  expect(grade(TYPED, [...ALL, 'partition'], apart)).toBe('solved in 3');
  expect(grade([TYPED[0]!, 'n1 is asked to remove n5'])).toBe('forbidden-move');
});
