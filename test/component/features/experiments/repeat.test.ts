import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, test, vi } from 'vitest';
import { eventually } from '#test/support/eventually.ts';
import { h } from 'vue';
import { findableEntries } from '#renderer/actions/findable.ts';
import ActionButton from '#renderer/components/ActionButton.vue';
import BackToRepeat from '#renderer/features/experiments/repeat/BackToRepeat.vue';
import RunRepeat from '#renderer/features/experiments/repeat/RunRepeat.vue';
import { useRepeat } from '#renderer/features/experiments/repeat/store.ts';
import { listText, listValues } from '#renderer/features/experiments/repeat/value-list.ts';
import ResultsPanel from '#renderer/panels/results/ResultsPanel.vue';
import { useNotes } from '#renderer/stores/notes.ts';
import { keyText } from '#features/experiments/sweep/chart/option.ts';
import { leaderOf } from '#cluster/world/leader.ts';
import { protocols } from '#protocols/kits.ts';
import { runInline } from '#test/support/inline-jobs.ts';
import { SLOW, slowUnless } from '#test/support/tiers.ts';
import type { BridgeOptions } from '../../support/harness.ts';
import { advanceClock, clear, one, pick, play, scene, settled, show, type TestScene } from '../../support/mounting.ts';

const SECOND = 1_000_000;
const SEEDS = 4;

afterEach(clear);

const texts = (selector: string): string[] =>
  [...document.querySelectorAll(selector)].map(({ textContent }) => textContent.trim());
const titles = () => texts('.repeat tbody .act, .repeat tbody .act-menu');
const field = (label: string) =>
  [...document.querySelectorAll('input')].find(
    (input) => (input.getAttribute('aria-label') ?? input.labels![0]!.textContent) === label,
  )!;
const find = (title: string) =>
  findableEntries()
    .find((entry) => entry.title === title)!
    .perform();

async function click(selector: string, text?: string): Promise<void> {
  one(selector, text).click();
  await finished();
}

async function finished(): Promise<void> {
  await settled();
  do await advanceClock(200);
  while (useRepeat('run').state?.running);
}

async function type(label: string, text: string): Promise<void> {
  field(label).value = text;
  for (const event of ['input', 'change']) field(label).dispatchEvent(new Event(event, { bubbles: true }));
  await finished();
}

/** Returns the button of a figure. Lines count from 0. */
function cell(line: number, title: string): HTMLElement {
  return document.querySelectorAll('.repeat tbody tr')[line]!.querySelector(`[data-title="${title}"] button`)!;
}

function mountResults({ ui }: TestScene): void {
  show(() => [
    h(BackToRepeat),
    ['undo', 'redo'].map((name) => h(ActionButton, { name })),
    ui.showsRepeats ? h(RunRepeat) : h(ResultsPanel, { shown: true }),
  ]);
}

/** Two nodes are away from 10 s to 20 s, in a run of 30 s. */
async function partitioned(options: BridgeOptions = {}, seeds: number | null = SEEDS): Promise<TestScene> {
  const on = await scene({ seed: 7, client: { enabled: true }, ...options });
  for (const groups of [
    [
      [1, 2, 3],
      [4, 5],
    ],
    [[1, 2, 3, 4, 5]],
  ]) {
    await play(on, 10 * SECOND);
    const clients = on.run.clients;
    await on.run.command({ type: 'partition', groups: groups.with(0, [...groups[0]!, ...clients]) });
  }
  await play(on, 10 * SECOND);
  if (seeds !== null) on.bridge.service.document.setView({ repeat: { vary: {}, seeds, seed: 1 } });
  mountResults(on);
  await settled();
  return on;
}

const repeat = () => click('[data-action="repeat"]');

test('a question closes the repeat, whose figures could answer it', SLOW, async () => {
  const { ui } = await partitioned({}, 1);
  await repeat();
  expect(ui.showsRepeats).toBe(true);
  useNotes().show({ at: 30 * SECOND, seq: 0, text: 'Who waited?', answers: ['n1', 'n5'] });
  expect(ui.showsRepeats).toBe(false);
  ui.showRepeats();
  expect(ui.showsRepeats).toBe(false);
});

for (const { name } of protocols)
  test(
    `one click fills the table with medians, and leaves the run alone, in ${name}`,
    slowUnless(name === 'paxos'),
    async () => {
      const on = await partitioned({ protocol: name });
      const before = await on.bridge.service.snapshot();
      await repeat();
      expect(one('.heading').textContent).toContain('4 seeds: median and middle half');
      expect(titles()).toEqual([expect.any(String), expect.stringContaining('cut off'), 'Healed', 'Whole run']);
      expect(one('.progress').textContent).toContain('4 runs. No check failed.');
      expect(field('Until').value).toBe('0:30');
      expect(await on.bridge.service.snapshot()).toEqual(before);
    },
  );

test('it starts seeds 1 to 100, shows the runs so far, and can be stopped and resumed', SLOW, async () => {
  const on = await partitioned({}, null);
  const seeds: number[] = [];
  on.bridge.runList = (plan, onNews, signal) => {
    const [next, most] = [plan.next.bind(plan), seeds.length + 3];
    plan.next = () => (seeds.length < most ? next() : null);
    const note = (news) => (seeds.push(news.result.seed), onNews(news));
    return runInline(plan, note, signal).then(() => new Promise(() => {}));
  };
  one('[data-action="repeat"]').click();
  await settled();
  await advanceClock(200);
  expect(one('.progress span').textContent).toBe('3 of 100 runs.');
  expect(titles()).toHaveLength(4);
  expect(keyText(useRepeat('run').report!.chart, 'lines')).toContain('median of the runs so far');
  await click('button', 'Stop');
  expect(one('.side [role="status"]').textContent).toBe('Stopped');
  one('button', 'Resume').click();
  await settled();
  await advanceClock(200);
  expect(seeds).toEqual([1, 2, 3, 4, 5, 6]);
});

test('a figure is charted and a point is tabled without playing again', async () => {
  const on = await partitioned();
  await repeat();
  await pick('[aria-label="Vary: Nothing"]', 'Loss');
  await type('Values', '0, 30 %');
  expect(one('.progress').textContent).toContain('8 runs.');
  expect(one('.figure header p').textContent).toContain('median of 4 seeds');
  on.bridge.runList = () => expect.unreachable();
  cell(1, 'Answered').click();
  await settled();
  expect(one('h1').textContent).toMatch(/^Answered .*n1 n2 n3/);
  expect(cell(1, 'Answered').getAttribute('aria-pressed')).toBe('true');
  const lossless = cell(0, 'Time to answer').textContent;
  await pick('.heading button', 'Loss 30 %');
  expect(one('.heading').textContent).toContain('Loss 30 %, 4 seeds');
  expect(cell(0, 'Time to answer').textContent).not.toBe(lossless);
});

test('a wrong field is named, and the last results stay', async () => {
  await partitioned();
  await repeat();
  for (const [label, text, problem] of [
    ['Time of “Healed”', '2:00', 'before 30 s'],
    ['Until', 'soon', 'Until must be a time'],
    ['Seeds', '0', 'Seeds must be a whole number from 1 to 10,000'],
  ]) {
    await type(label, text);
    expect(one('[role="alert"]').textContent).toContain(problem);
    expect(titles()).toHaveLength(4);
  }
  expect(field('Time of “Healed”').value).toBe('0:20');
});

test('an act can be moved and removed, and the run keeps the form', SLOW, async () => {
  const on = await partitioned();
  await repeat();
  await type('Time of “Healed”', '25');
  expect(field('Time of “Healed”').value).toBe('0:25');
  await type('Until', '0:40');
  await type('Seeds', '3');
  const table = one('.repeat table').textContent;

  await on.files.save(false);
  await on.files.open();
  await settled();
  expect(on.ui.showsRepeats).toBe(false);
  await repeat();
  expect(['Seeds', 'Until', 'Time of “Healed”'].map((label) => field(label).value)).toEqual(['3', '0:40', '0:25']);
  expect(one('.repeat table').textContent).toBe(table);

  await pick('tbody:nth-of-type(3) .act-menu', 'Remove this act');
  await finished();
  expect(titles()).not.toContain('Healed');
  await click('button', 'Reset the acts');
  expect(field('Time of “Healed”').value).toBe('0:20');
});

test('Undo and Redo retrace the edits of the acts, and never reach the run behind the repeat', SLOW, async () => {
  const on = await partitioned({}, 1);
  const before = await on.bridge.service.snapshot();
  const [undo, redo] = ['undo', 'redo'].map((name) => () => click(`[data-action="${name}"]`));
  await repeat();
  await type('Time of “Healed”', '25');
  await type('Seeds', '2');
  await pick('tbody:nth-of-type(3) .act-menu', 'Remove this act');
  await finished();
  expect(titles()).not.toContain('Healed');
  await undo();
  expect(field('Time of “Healed”').value).toBe('0:25');
  await undo();
  expect([field('Time of “Healed”').value, field('Seeds').value]).toEqual(['0:20', '2']);
  await undo();
  expect([on.ui.showsRepeats, on.ui.toasts.at(-1)!.title]).toEqual([true, 'The repeat has nothing to undo.']);
  await redo();
  expect(field('Time of “Healed”').value).toBe('0:25');
  expect(await on.bridge.service.snapshot()).toMatchObject({ run: before.run, digest: before.digest });

  await click('[aria-label="Close the repeat"]');
  await undo();
  expect(on.ui.toasts.at(-1)!.title).toMatch(/^Undone: .*heal/i);
});

test('Undo brings back a varied length with its act, and takes back a reset and a saved edit', SLOW, async () => {
  const on = await partitioned({}, 1);
  const undo = () => click('[data-action="undo"]');
  await repeat();
  await find('Vary: Length of “Healed”');
  await finished();
  await pick('tbody:nth-of-type(3) .act-menu', 'Remove this act');
  await finished();
  await click('button', 'Reset the acts');
  await undo();
  expect(titles()).not.toContain('Healed');
  await undo();
  expect(one('.vary button').textContent.trim()).toBe('Length of “Healed”');

  await type('Time of “Healed”', '25');
  await on.files.save(false);
  await on.files.open();
  await settled();
  await repeat();
  await undo();
  expect(field('Time of “Healed”').value).toBe('0:20');
});

test('the last results stay in sight until the first run of the next repeat has finished', async () => {
  const on = await partitioned({}, 1);
  await repeat();
  const table = one('.repeat table');
  on.bridge.runList = () => new Promise(() => {});
  await useRepeat('run').start({ vary: { loss: ['10 %'] }, seeds: '1', until: '0:30' });
  await settled();
  expect([one('.repeat.stale table'), one('.progress span').textContent]).toEqual([table, '0 of 1 runs.']);
  expect(one('button', 'Worst run').getAttribute('aria-disabled')).toBe('true');
});

test('the menu of an act switches between the leader and its name', SLOW, async () => {
  const on = await scene({ protocol: 'raft', seed: 7, us: 10 * SECOND });
  const node = leaderOf(on.run.world!)!.node;
  await on.run.command({ type: 'crash', node, point: 'now' });
  await play(on, 10 * SECOND);
  on.bridge.service.document.setView({ repeat: { vary: {}, seeds: SEEDS, seed: 1 } });
  mountResults(on);
  await repeat();
  expect(titles()[1]).toBe('The leader crashed');
  await pick('.act-menu', `n${node} crashed`);
  await finished();
  expect(titles()[1]).toBe(`n${node} crashed`);
});

test('the worst run opens, and the way back has the user’s run, its undo and its repeat', async () => {
  const on = await partitioned();
  await repeat();
  const [before, table] = [await on.bridge.service.snapshot(), one('.repeat table').textContent];
  const { chart, point } = useRepeat('run').report!;
  await click('button', 'Worst run');
  expect(on.run.session!.header.seed).toBe(chart.points[point]!.statistics!.worst.seed);
  expect(on.ui.showsRepeats).toBe(false);

  on.bridge.runList = () => expect.unreachable();
  await click('[data-action="back-to-repeat"]');
  expect(one('.repeat table').textContent).toBe(table);
  expect(await on.bridge.service.snapshot()).toMatchObject({ run: before.run, digest: before.digest });
  expect(await on.bridge.service.undo()).toMatch(/heal/i);
});

test('an opened run says which it is, and the way back shows the form that was played', SLOW, async () => {
  const on = await partitioned();
  await repeat();
  await type('Seeds', '2');
  await find('Vary: Loss');
  await type('Values', '0, 10 %');
  await type('Until', 'soon');
  await click('button', 'Worst run');
  expect(on.run.session!.title).toMatch(new RegExp(`^Worst run, seed ${on.run.session!.header.seed}: .*Loss 0 %`));
  await click('[data-action="back-to-repeat"]');
  expect(['Seeds', 'Values', 'Until'].map((label) => field(label).value)).toEqual(['2', '0, 10 %', '0:30']);
  expect(texts('.repeat [role="alert"]')).toEqual([]);
  cell(0, 'Answered').click();
  await settled();
  expect(one('h1').textContent).toMatch(/^Answered/);
});

test('a varied length charts a figure that it can affect, and says when the runs end', SLOW, async () => {
  await partitioned({}, 2);
  await repeat();
  cell(0, 'Answered').click();
  await settled();
  await find('Vary: Length of “n4 and n5 cut off”');
  await finished();
  expect(one('h1').textContent).toBe('Caught up in the period “Healed”');
  expect(one('.side').textContent).toContain('the runs end at 0:22.5');
  await find('Vary: Length of “Healed”');
  await finished();
  expect(one('h1').textContent).toBe('Longest wait in the period “Healed”');
});

test('the varied length and the charted figure follow their period through edits', SLOW, async () => {
  const on = await partitioned({}, 1);
  await on.run.command({ type: 'crash', node: 1, point: 'now' });
  await play(on, 10 * SECOND);
  await repeat();
  await find('Vary: Length of “n1 crashed”');
  await finished();
  cell(4, 'Answered').click();
  await settled();
  const shown = () => [one('.vary button').textContent.trim(), one('h1').textContent];
  const before = ['Length of “n1 crashed”', 'Answered in the period “n1 crashed”'];
  expect(shown()).toEqual(before);
  await pick('tbody:nth-of-type(2) .act-menu', 'Remove this act');
  await finished();
  expect([titles().length, ...shown()]).toEqual([3, ...before]);
  await click('button', 'Reset the acts');
  expect([titles().length, ...shown()]).toEqual([5, ...before]);
  await type('Time of “n1 crashed”', '5');
  expect([titles()[1], ...shown()]).toEqual(['n1 crashed', ...before]);
  await pick('tbody:nth-of-type(2) .act-menu', 'Remove this act');
  await finished();
  expect([shown()[0], texts('.repeat [role="alert"]')]).toEqual(['Nothing', []]);
});

test('each size has its own first row, and a wait that its period ended is marked', SLOW, async () => {
  await partitioned({ client: { demo: true, steady: true, everyIsland: true } }, 2);
  await repeat();
  cell(2, 'Longest wait').click();
  await settled();
  expect(one('.rows').textContent).toContain('2 of 2 runs were still waiting when the period or the run ended');
  cell(4, 'Longest wait').click();
  await settled();
  expect(one('.rows').textContent).not.toContain('still waiting when');
  await find('Vary: Nodes');
  await type('Values', '3, 7');
  expect(titles()[0]).toBe('All three together');
});

test('each protocol has its own notes, and a wait that the run’s end cut short is “over”', SLOW, async () => {
  const on = await scene({ protocol: 'raft', seed: 7, us: 15 * SECOND, client: { demo: true, steady: true } });
  await on.run.command({ type: 'crash', node: leaderOf(on.run.world!)!.node, point: 'now' });
  await play(on, 4 * SECOND);
  on.bridge.service.document.setView({ repeat: { vary: { protocol: ['raft', 'zab'] }, seeds: 2, seed: 1 } });
  mountResults(on);
  await repeat();
  expect(texts('.rows p').filter((text) => text.includes('closes the leader'))).toEqual([
    expect.stringMatching(/^ZAB:/),
  ]);
  const isOver = () => useRepeat('run').report!.chart.points[0]!.charted?.worst.open === true;
  expect(isOver()).toBe(true);
  await type('Until', '1:00');
  expect(isOver()).toBe(false);
});

test('the repeat can be closed while the run that was left is still closing', SLOW, async () => {
  const on = await partitioned({}, 1);
  await repeat();
  await click('button', 'Worst run');
  let release!: () => void;
  const aside = on.bridge.service.document;
  const [close, held] = [aside.close.bind(aside), new Promise<void>((resolve) => (release = resolve))];
  vi.spyOn(aside, 'close').mockImplementation(() => held.then(close));
  one('[data-action="back-to-repeat"]').click();
  await eventually(() => one('[aria-label="Close the repeat"]').click());
  release();
  await finished();
  expect(on.ui.showsRepeats).toBe(false);
});

test('in the past, it repeats up to the moment shown, and returns there', SLOW, async () => {
  const on = await partitioned();
  on.timeline.seek(on.bridge.cluster.run().journal.findLast(({ command }) => command.type === 'partition')!.seq - 5);
  await settled();
  const { seq } = on.run.past!;
  await repeat();
  expect(titles()).toHaveLength(3);
  expect(field('Until').value).toMatch(/^0:1\d/);
  await click('button', 'Typical run');
  await click('[data-action="back-to-repeat"]');
  expect([on.run.past?.seq, on.ui.showsRepeats, titles().length]).toEqual([seq, true, 3]);
});

test('steps By hand are refused before anything starts', async () => {
  const on = await scene({ us: SECOND });
  await on.run.command({ type: 'by-hand', on: true });
  await settled();
  mountResults(on);
  on.bridge.runList = () => expect.unreachable();
  await repeat();
  expect(on.ui.toasts.at(-1)!.detail).toContain('Steps By hand cannot be repeated');
  expect(on.ui.showsRepeats).toBe(false);
});

test('a broken "never" stands above the table, and opens its run', async () => {
  const on = await scene();
  const text = `{ synod: 1, title: Test, protocol: paxos, seed: 1, until: 9 s, expect: [never chosen],
    commands: [{ at: 1 s, type: propose, node: n1, value: red }], sweep: { vary: { loss: [0 %] }, seeds: 2 } }`;
  writeFileSync(join(on.bridge.folder, (on.bridge.picked = 'test.yaml')), text);
  mountResults(on);
  await on.files.open();
  await finished();
  expect(one('[aria-label="Failed checks"]').textContent).toContain('"never chosen" is broken (2 of 2 runs)');
  expect(one('.progress').textContent).not.toContain('No check failed');
  await click('[aria-label="Failed checks"] button');
  expect([on.run.session!.isAside, on.run.liveChosen]).toEqual([true, 1]);
});

test('the table is copied with its caption, and the scenario repeats the same figures', SLOW, async () => {
  const on = await partitioned();
  await repeat();
  await find('Vary: Loss');
  await type('Values', '0, 10 %');
  await find('Copy the table');
  expect(on.bridge.copied).toMatchObject({
    text: expect.stringMatching(/\| Whole run \|.*4 simulated runs of 30 s/s),
    html: expect.stringMatching(/4 simulated runs.*<table/s),
  });
  const table = one('.repeat table').textContent;
  on.bridge.picked = 'kept.yaml';
  await click('button', 'Save as a scenario');
  await on.files.open();
  await finished();
  expect(on.ui.toasts.filter(({ tone }) => tone !== 'done')).toEqual([]);
  expect(on.run.session!.header.script).toHaveLength(2);
  expect([field('Values').value, one('.repeat table').textContent]).toEqual(['0, 10 %', table]);
});

test('a unit after the last value holds for all', () => {
  expect(listValues('0, 0.5, 10 %')).toEqual(['0 %', '0.5 %', '10 %']);
  expect(listValues('500 ms, 1, 2 s')).toEqual(['500 ms', '1', '2 s']);
  for (const values of [
    ['0 %', '10 %'],
    ['500 ms', '1 s'],
    ['3', '5'],
    ['0,5 %', '1 %'],
    ['raft', 'zab'],
  ])
    expect(listValues(listText(values))).toEqual(values);
});
