import { afterEach, expect, it } from 'vitest';
import { SLOW } from '#test/support/tiers.ts';
import ServerRows from '#renderer/panels/rows/ServerRows.vue';
import { drawRows } from '#view/stage/rows/draw-rows.ts';
import { emsOf } from '#view/stage/rows/labels.ts';
import { rowsTable } from '#view/stage/rows/table.ts';
import { attemptsIn } from '#test/support/view/attempts.ts';
import { breadth } from '#test/support/breadth.ts';
import { clear, flushThrottled, one, play, scene, settled, show, type TestScene } from '../../support/mounting.ts';

const SECOND = 1_000_000;
const cell = (place: string): string => one(`[data-attempt-cell="${place}"]`).textContent;
const all = (name: string, selector = ''): string[] =>
  [...document.querySelectorAll(`[${name}]${selector}`)].map((item) => item.getAttribute(name)!);
const markupOf = (table): string =>
  Object.values(drawRows(table))
    .flatMap((layers) => layers.flatMap(([, , draw]) => draw()))
    .join('');

async function story(name: string, seconds: number): Promise<TestScene> {
  const on = await scene();
  await on.run.switchRun('Open', on.bridge.request('library:open', { name }));
  await play(on, seconds * SECOND);
  await flushThrottled();
  return on;
}

/** n1 alone votes for `first`, and restarts. n3 then wants blue, and reaches only n1. */
async function adoption(first = 'red'): Promise<TestScene> {
  const network = { latency: { distribution: 'constant', min: SECOND } };
  const on = await scene({ nodes: 3, network, client: { enabled: false }, config: { retryAfter: 20 * SECOND }, us: 1 });
  const [command, wait] = [on.run.command, (seconds: number) => play(on, seconds * SECOND)];
  await command({ type: 'partition', groups: [[1, 2], [3]] });
  await command({ type: 'propose', node: 1, value: first, slot: 1 });
  await wait(2.5);
  await command({ type: 'partition', groups: [[1], [2], [3]] });
  await command({ type: 'crash', node: 1 });
  await wait(1);
  await command({ type: 'restart', node: 1 });
  await command({ type: 'partition', groups: [[1, 3], [2]] });
  await command({ type: 'propose', node: 3, value: 'blue', slot: 1 });
  await wait(4.5);
  await flushThrottled();
  return on;
}

async function press(key: string): Promise<string> {
  one('[role="grid"]').dispatchEvent(new KeyboardEvent('keydown', { key }));
  await settled();
  return one('#slot-in-focus').textContent;
}

afterEach(clear);

it('a forced ballot names the vote that forced it, and the ballot that chose stands out', async () => {
  await adoption();
  show(ServerRows);
  expect(one('[data-attempt="1:1.1"]').textContent).toBe('1.1 n1 proposes redphase 1: preparephase 2: accept');
  expect(one('[data-attempt="1:1.3"][data-outcome="chosen"]').textContent).toContain(
    'n3 wanted blue, must propose red: chosen',
  );
  expect(['1:1.1:1:3', '1:1.1:2:1', '1:1.1:2:2', '1:1.3:1:1', '1:1.3:1:3'].map(cell)).toEqual([
    '× cut',
    'accepted red',
    '× cut',
    'promised, reports red in 1.1',
    'promised',
  ]);
  expect(all('data-thread')).toEqual(['1.1:1.3:1']);
  expect(one('[data-caption="1"]').textContent).toBe(
    'Instance 1: chosen in ballot 1.3, forced by the vote of n1 in 1.1',
  );
});

it('a protocol without phase 1 has no column for it, for the eye or the keyboard', async () => {
  await story('attempt-changing-votes', 30);
  show(ServerRows);
  expect(one('[data-attempt="1:1.1"]').textContent).toMatch(/^1\.1 n1 proposes blue: chosenaccept$/);
  one('[role="grid"]').dispatchEvent(new FocusEvent('focus'));
  expect([await press('ArrowLeft'), await press('ArrowLeft')]).toEqual([
    expect.stringMatching(/^n2 accepted "red" .* n3 proposes "red"/),
    expect.stringMatching(/^n2 accepted "blue"/),
  ]);
});

it('the table of a past moment shows only what had happened by then', async () => {
  const on = await adoption();
  show(ServerRows);
  on.timeline.seek(attemptsIn(on.run.world!, 1)[1]!.id);
  await flushThrottled();
  await flushThrottled();
  expect([all('data-attempt'), all('data-outcome')]).toEqual([['1:1.1'], []]);
});

it('while a question is open, the table shows votes but neither the choice nor the rule', async () => {
  const { run } = await adoption();
  const markup = markupOf(rowsTable(run.world!, { width: 1064, height: 200, withholds: true }));
  expect(markup).toContain('accepted red');
  expect(markup).not.toMatch(/must|data-thread|data-outcome|: chosen|is chosen|chosen in/);
});

it('a value is text in the table, and a long one is abridged', async () => {
  await adoption(`<b>&${'long'.repeat(20)}`);
  show(ServerRows);
  expect(cell('1:1.1:2:1')).toMatch(/^accepted <b>&l\w*…$/);
});

it('the keyboard reaches every cell of a long duel, and a screen reader hears each', SLOW, async () => {
  const on = await story('duelling-proposers', 10);
  show(ServerRows);
  expect(all('data-hidden-attempts')).not.toEqual([]);
  one('[role="grid"]').dispatchEvent(new FocusEvent('focus'));
  const { length } = on.run.world!.attempts!.slots.get(1)!.attempts;
  const heard = new Set<string>();
  for (let i = 0; i < 2 * length; i++) heard.add(await press('ArrowLeft'));
  expect(heard.size).toBe(2 * length);
  expect([...heard].at(-1)).toBe(
    'Phase 1: n1 promised ballot 1.1, and reported no vote. n1 used this promise. Ballot 1.1 of instance 1: n1 proposes "red".',
  );
  expect(one('[data-attempt="1:1.1"]').getAttribute('data-detail')).toMatch(/short|full/);
});

it('a slot of Multi-Paxos opens its ballots, with phase 1 shared', async () => {
  const on = await scene({ protocol: 'multipaxos', seed: 7, us: 20 * SECOND });
  show(ServerRows);
  expect(all('data-attempt')).toEqual([]);
  on.selection.selectSlot(2);
  await settled();
  expect(one('[data-attempt^="2:"][data-outcome="chosen"]').textContent).toContain('prepare, shared');
  expect(one('[data-caption="2"]').textContent).toMatch(/^Slot 2: chosen in .*; phase 1 is shared by all slots$/);
  expect(all('data-attempt-cell', '[data-state="voted"]')).toHaveLength(5);
});

it.each(breadth([3, 15], [3, 5, 9, 15]))(
  'the ballots of %i nodes fit any window, and keep their words',
  async (nodes) => {
    const network = { loss: { probability: 0.4 } };
    const on = await scene({ nodes, seed: 2, network, us: 1 });
    for (let step = 0; step < 8; step++) {
      await play(on, 4 * SECOND);
      for (const width of [560, 724, 1064, 1540]) {
        const { columns, unfolded } = rowsTable(on.run.world!, { width, height: 200 });
        expect(columns.at(-1)!.x + columns.at(-1)!.width).toBeLessThanOrEqual(width);
        const shown = unfolded.flatMap((slot) => slot.columns);
        if (width >= 724) expect(shown.some(({ detail }) => detail === 'short' || detail === 'full')).toBe(true);
        for (const { caption, columns: own } of unfolded) expect(own[0]!.x + 12 * emsOf(caption)).toBeLessThan(width);
      }
    }
  },
);
