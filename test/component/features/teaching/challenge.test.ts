import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, it } from 'vitest';
import ChallengeCard from '#renderer/features/teaching/ChallengeCard.vue';
import StageView from '#renderer/stage/StageView.vue';
import type { MainProblem } from '#session/contract/contract.ts';
import { challenges } from '#protocols/challenges.ts';
import {
  advanceClock,
  flushThrottled,
  one,
  play,
  scene,
  settled,
  show,
  type TestScene,
} from '../../support/mounting.ts';
import { clearStage, drag, pointer, stubStageLayout } from '../../stage/stage-scene.ts';
import { useByHand } from '#renderer/stores/by-hand/by-hand.ts';
import { useTimeline } from '#renderer/stores/time/timeline.ts';
import { LATE_ACCEPT } from '#test/support/teaching/homework.ts';
import { SLOW } from '#test/support/tiers.ts';
import { gradeText } from '#test/support/teaching/challenges.ts';
import { readChallenge } from '#features/teaching/challenge/library.ts';

const SECOND = 1_000_000;

afterEach(clearStage);

async function openFile(name: string, text: string): Promise<TestScene & { problems: MainProblem[] }> {
  const on = await scene();
  const problems: MainProblem[] = [];
  on.bridge.on('problem', (problem) => problems.push(problem));
  writeFileSync(join(on.bridge.folder, (on.bridge.picked = name)), text);
  await on.files.open();
  await settled();
  show(ChallengeCard, { challenge: on.run.session!.header.challenge });
  return { ...on, problems };
}

async function card(): Promise<string> {
  await flushThrottled();
  return one('.challenge').textContent.replaceAll(/\s+/g, ' ');
}

async function gradeOfSaved({ bridge }: TestScene) {
  bridge.picked = 'best.synod';
  one<HTMLElement>('.task-buttons .primary').click();
  await settled();
  const setup = readChallenge(challenges['read-the-past']!, 'read-the-past');
  return gradeText(setup, readFileSync(join(bridge.folder, 'best.synod'), 'utf8'));
}

const released = (path: string) => readFileSync(join('test/released/engine-5', path), 'utf8');

it('commands added to a library challenge count as moves, as they do for synod grade', async () => {
  await openFile('solution.synod', released('solution.synod'));
  expect(await card()).toMatch(/Solved, at par.*8 commands of this file.*Moves 8/);
});

it('a goal with `never` is worded as a ban, and one about a node called Never is not', async () => {
  const challenge = { ...LATE_ACCEPT.challenge, goal: ['Never accepts red', 'never Bob accepts blue', 'blue chosen'] };
  await openFile('names.yaml', JSON.stringify({ ...LATE_ACCEPT, names: ['Never', 'Bob', 'Cy'], challenge }));
  expect(await card()).toMatch(/open: Never accepts red.*open: must not happen: Bob accepts blue.*open: blue chosen/);
});

it('a released solution is held against the corrected par', async () => {
  await openFile('old.synod', released('solutions/read-the-past/par.synod'));
  expect(await card()).toMatch(/Solved, 1 over par.*Moves 2.*Par 1/);
});

it('a stale read solves the challenge at once, and stays the grade while its branch exists', async () => {
  const on = await openFile('read.yaml', challenges['read-the-past']!);
  await play(on, 6 * SECOND);
  await on.run.command({
    type: 'partition',
    groups: [
      [1, 16],
      [2, 3, 17],
    ],
  });
  await play(on, 29.9 * SECOND);
  expect(await card()).toMatch(/c1 answered old not yet.*Save attempt/);
  await play(on, 0.2 * SECOND);
  expect(await card()).toMatch(/Solved, at par/);
  const scenarioWarnings = async () => {
    expect(await on.files.saveScenario({ title: 'Mine', about: '', expect: [] })).toBe(true);
    return on.ui.toasts.filter(({ tone }) => tone === 'warning');
  };
  expect(await scenarioWarnings()).toEqual([]);
  await on.run.fork(0);
  await play(on, 40 * SECOND);
  expect(await card()).toMatch(/Not solved.*“n1 and c1 cut off” is solved in 1 move.*Save solution/);
  expect(await scenarioWarnings()).toMatchObject([{ detail: expect.stringContaining('only the open branch') }]);
  await on.branches.remove(on.branches.list[0]!);
  expect(await card()).not.toMatch(/cut off”|Save solution/);
  expect(await card()).toMatch(/Your best 1.*Save best/);
  expect(await gradeOfSaved(on)).toMatchObject({ outcome: 'solved', moves: 1 });
});

it('the card saves the best solution after the challenge is opened anew, and Save warns of a worse one', async () => {
  const on = await openFile('old.synod', released('solutions/read-the-past/par.synod'));
  expect(await card()).toMatch(/Your best 2.*Save solution/);
  await on.bridge.request('learn:open', { name: 'read-the-past' });
  await settled();
  expect(await card()).toMatch(/Moves 0.*Your best 2.*Save best/);
  await on.files.save(true);
  expect(on.ui.toasts.map(({ title }) => title)).toContain('This is not your best solution');
  expect(await gradeOfSaved(on)).toMatchObject({ outcome: 'solved', moves: 2 });
  expect(on.ui.toasts.filter(({ tone }) => tone === 'warning')).toEqual([]);
});

it('a score whose run is gone is not shown as a best that could be saved', async () => {
  const on = await openFile('flaw.yaml', challenges['find-the-flaw']!);
  const entries = [{ id: 'read-the-past', step: 0, finished: true, moves: 1 }];
  await on.bridge.request('progress:save', { entries, declined: false });
  await on.bridge.request('learn:open', { name: 'read-the-past' });
  await settled();
  expect(await card()).toMatch(/You once solved this in 1 move.*Save attempt/);
  expect(await card()).not.toContain('Your best');
});

it.each([
  // The bridge is a cut and a partition, and its cut cannot be healed.
  ['cut, partition', 2, 3],
  ['cut, partition, mend', 0, 4],
  // n2 gets an island of its own instead, which Heal ends.
  ['partition', 0, 3],
])(
  'with the moves %s, a drop between islands and Heal cost what their commands do',
  SLOW,
  async (moves, cuts, cost) => {
    stubStageLayout();
    const on = await openFile('flaw.yaml', challenges['find-the-flaw']!.replace(/moves: .*/, `moves: [${moves}]`));
    show(StageView);
    await play(on, SECOND / 10);
    await on.run.command({ type: 'partition', groups: [[1, 2], [3]] }); // prettier-ignore
    await advanceClock(2000);
    const { left, top } = one<HTMLElement>('.heal').style;
    const between = { x: parseFloat(left), y: parseFloat(top) };
    await drag(2, between);
    pointer('pointerup', one('.stage'), between);
    await settled();
    one<HTMLElement>('[data-action="heal"]').click();
    await play(on, SECOND / 10);
    expect([on.run.world!.groups.length, on.run.world!.cuts.size]).toEqual([1, cuts]);
    expect(await card()).toMatch(new RegExp(`Moves ${cost}(?!\\d)`));
  },
);

it('the card says how far each part of the goal has come, and when one is out of reach', async () => {
  const on = await openFile('three.yaml', challenges['accepted-not-chosen']!);
  await on.run.command({ type: 'propose', node: 1, value: 'X' });
  await play(on, 1.2 * SECOND);
  expect(await card()).toMatch(/1 of 3 so far.*Y chosen in instance 1 not yet/);
  await play(on, SECOND);
  expect(await card()).toContain('“Y chosen in instance 1” is out of reach: the cluster has chosen “X” in instance 1');
});

it('the window warns about a challenge that needs no move, and does not score it', SLOW, async () => {
  const on = await openFile('lab.yaml', challenges['fewest-cuts']!.replace('[nothing chosen]', '[red chosen]'));
  expect(on.problems).toMatchObject([{ warning: true, detail: expect.stringContaining('reached without a move') }]);
  await play(on, 5 * SECOND);
  expect(await card()).toContain('Solved by the file’s commands');
  expect(await card()).not.toMatch(/under par|Your best/);
});

it('a challenge’s own trace is not won by standing still, and takes no move in its midst', SLOW, async () => {
  const trace = ['n1 prepares 1 for red with n1, n2', 'n1 sends accept to n1'];
  const challenge = { goal: ['never red chosen'], moves: ['deliver', 'crash'], par: 1 };
  const on = await openFile('own.yaml', JSON.stringify({ ...LATE_ACCEPT, commands: [], trace, challenge }));
  expect(await card()).toMatch(/true so far; let it run to 0:30\.0.*Moves 0/);
  useByHand().show(1);
  await settled();
  expect(await on.run.command({ type: 'crash', node: 1 })).toBeNull();
  expect(on.branches.list).toHaveLength(1);
});

it('the window judges a trace anew after a further step, and not before the step that is shown', SLOW, async () => {
  const on = await scene();
  const fields = { trace: ['n1 prepares 1 for red with all'], expect: ['never red chosen'] };
  const text = JSON.stringify({ synod: 1, title: 'T', protocol: 'paxos', nodes: 3, ...fields });
  writeFileSync(join(on.bridge.folder, (on.bridge.picked = 'trace.yaml')), text);
  await on.files.open();
  await settled();
  await play(on, 1);
  on.bridge.flushTimeline();
  await flushThrottled();
  const state = () => useTimeline().expectations[0]!.state;
  expect(state()).toBe('met');
  await on.run.command({ type: 'step', step: { type: 'accept', node: 1, to: [1, 2] } });
  on.bridge.flushTimeline();
  await flushThrottled();
  expect(state()).toBe('broken');
  useByHand().show(0);
  await settled();
  expect(state()).toBe('open');
});

it.each([
  ['partition', true],
  ['cut', false],
])('the stage invites a drag only if the challenge allows it: %s', async (move, isInvited) => {
  stubStageLayout();
  const challenge = { goal: ['red chosen'], moves: ['propose', move], par: 1 };
  const scenario = { synod: 1, title: 'Red', about: 'Choose red.', protocol: 'paxos', until: '9 s', challenge };
  await openFile('red.yaml', JSON.stringify(scenario));
  show(StageView);
  await settled();
  expect(one('.stage').textContent.includes('Drag a node')).toBe(isInvited);
});
