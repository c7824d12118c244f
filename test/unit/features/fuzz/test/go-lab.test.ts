import { expect, test } from 'vitest';
import { usualFaults } from '#features/fuzz/program/target.ts';
import type { Finding } from '#features/search/job.ts';
import { labParts } from '#features/fuzz/test/go-lab.ts';
import { TestPlan } from '#features/fuzz/test/plan.ts';
import { withSnapshots } from '#protocols/program/go-lab/command.ts';
import { LENIENT_ORDER, uncheckedDemands } from '#protocols/program/go-lab/course.ts';

const SAVED = ['state-saved', 'snapshot-requested', 'snapshot-saved'];

/** Plays a lab's test in which every round passes, and reaches these milestones. */
function played(reached: string[]) {
  let now = 0;
  const program = { command: 'go-lab lab', firstName: 1, faults: usualFaults } as const;
  const plan = new TestPlan(
    { type: 'test', protocol: 'program', mutant: null, program, mode: 'lock-step', seed: 1, seconds: 60 },
    () => now,
  );
  const commands: Record<string, string> = {};
  for (let round = plan.next(); round !== null; round = plan.next()) {
    now += 500;
    commands[round.stage] = round.request.program.command;
    plan.end(round, {
      state: 'passed',
      commands: ['cut', 'link', 'crash'],
      reached,
      labWarnings: { size: `${now} bytes` },
    });
  }
  return { commands, ...plan.result().progress.test! };
}

test.each([
  [[...SAVED, 'snapshot-installed'], 'passed', 'persistence passed, snapshots passed'],
  [SAVED, 'incomplete', 'persistence passed, snapshots undecided'],
  [['snapshot-requested'], 'incomplete', 'persistence undecided, snapshots undecided'],
  [['state-saved', 'no-snapshot-interface'], 'passed', 'persistence passed, snapshots not tested'],
])('a part of a lab passes only if it was exercised: %j', (reached, verdict, text) => {
  expect(played(reached)).toMatchObject({ verdict, text: expect.stringContaining(text) });
});

test('a lab gets one warning for each topic, and hears which demands of the course were not checked', () => {
  const { warnings, unchecked } = played(SAVED);
  expect(warnings).toEqual(['500 bytes']);
  expect(unchecked).toEqual(expect.arrayContaining([...uncheckedDemands, LENIENT_ORDER]));
  expect(played([...SAVED, 'strict-order']).unchecked).not.toContain(LENIENT_ORDER);
});

test('a lab takes no snapshots before their own stage', () => {
  expect(played([]).commands).toMatchObject({
    'crashes and restarts': 'go-lab lab --no-snapshots',
    snapshots: 'go-lab lab',
  });
});

test.each([
  ['ElectionSafety', 'cut', 'election'],
  ['Agreement', 'cut', 'replication'],
  ['ElectionSafety', 'restart', 'persistence'],
])('in the stage of crashes, %s after a %s is blamed on %s', (check, type, part) => {
  const stages = played(SAVED).stages.map((stage) =>
    stage.name === 'crashes and restarts' ? { ...stage, state: 'failed' as const } : stage,
  );
  const finding = { violation: { check }, run: { journal: [{ command: { type } }] } } as unknown as Finding;
  expect(labParts(stages, finding).filter(({ state }) => state === 'failed')).toEqual([
    { name: part, state: 'failed' },
  ]);
});

test('the command of an early stage leads back to the whole lab', () => {
  expect(withSnapshots(played([]).commands['partitions']!)).toBe('go-lab lab');
  expect(withSnapshots('./node --no-snapshots')).toBe('./node --no-snapshots');
});
