import { expect, it } from 'vitest';
import { InlineCluster } from '#simulator/inline.ts';
import { violationText } from '#kit/proofs/violation-text.ts';
import { library } from '#scenario/library.ts';
import { libraryRun } from '#test/support/scenarios.ts';

it('violationText removes the check name from every violation of the broken stories', () => {
  const violations = library()
    .filter(({ name }) => /broken|disk|amnesia/.test(name))
    .flatMap(({ name }) => {
      const { header, until } = libraryRun(name);
      const cluster = new InlineCluster(header);
      cluster.runUntil(until!);
      return cluster.scheduler.violations;
    });
  expect(violations.some(({ check, text }) => text.includes(check))).toBe(true);
  expect(violations.filter(({ check, text }) => violationText(text).includes(check))).toEqual([]);
});

it.each([
  [
    'n2 restarted in term 0, which is not a Stutter step: its disk had term 1',
    'n2 restarted in term 0, but its disk had term 1',
  ],
  [
    'n2 restarts, which is no stutter: its maxBal was 1.1, and its disk holds –',
    'n2 restarts: it had promised 1.1, and its disk holds no promise',
  ],
  ['n1 learned 1.1 = "c1.1001#17 put x = 1" in slot 2', 'n1 learned 1.1 = "c1: put x = 1" in slot 2'],
  ['the response to c1.1001#3 get x was 1', 'the response to c1’s get x was 1'],
  [
    'c1.1001#3 was given transaction #1, which c2.1001#1 already had',
    'c1 was given transaction #1, which c2 already had',
  ],
  ['n1 voted for n3@2 in term 2', 'n1 voted for n3 (new disk) in term 2'],
])('violationText keeps the facts of "%s"', (stored, shown) => {
  expect(violationText(stored)).toBe(shown);
});

it.each(['c1.1001#17', 'its maxBal was n3@2, which no step does'])(
  'violationText leaves the value "%s" alone',
  (value) => {
    const text = `n1 learned 1.1 = "${value}" in instance 1`;
    expect(violationText(text)).toBe(text);
  },
);
