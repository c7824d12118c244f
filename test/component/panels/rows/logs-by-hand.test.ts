import { afterEach, expect, it, onTestFinished, vi } from 'vitest';
import ServerRows from '#renderer/panels/rows/ServerRows.vue';
import NextStep from '#renderer/panels/steps/NextStep.vue';
import { useByHand } from '#renderer/stores/by-hand/by-hand.ts';
import { useDatabase } from '#renderer/stores/database.ts';
import { isTouch } from '#renderer/lib/pointer.ts';
import { controlAt } from '#renderer/panels/rows/control-cells.ts';
import { drawRows } from '#view/stage/rows/draw-rows.ts';
import { rowsTable } from '#view/stage/rows/table.ts';
import { withoutControls } from '#view/stage/svg/markup.ts';
import { withNames } from '#util/names.ts';
import { AuditScene } from '#test/property/view/claims/scene.ts';
import { FIGURE_8_PARTS, FIGURE_8_START } from '#test/support/protocols/figure-8-clicks.ts';
import { SLOW } from '#test/support/tiers.ts';
import { headerWith } from '#test/support/trace.ts';
import { advanceClock, clear, flushThrottled, one, scene, show } from '../../support/mounting.ts';

const control = (place: string) => one(`[data-log-control="${place}"]`);
const steps = () => useByHand().steps.map(({ step }) => useByHand().textOf(step));

async function drawn(): Promise<void> {
  await flushThrottled();
  await flushThrottled();
}

async function click(places: string): Promise<void> {
  const grid = Object.assign(one('[role="grid"]'), { setPointerCapture() {} });
  for (const place of places.split(' ')) {
    const [x, y] = control(place)
      .getAttribute('transform')!
      .match(/[\d.]+/g)!
      .map(Number);
    for (const type of ['pointerdown', 'pointerup'])
      grid.dispatchEvent(new PointerEvent(type, { clientX: x + 5, clientY: y + 5 }));
    await drawn();
  }
}

async function ask(text = ''): Promise<void> {
  const field = one<HTMLInputElement>('form input');
  field.value = text;
  field.dispatchEvent(new Event('input'));
  one('form').dispatchEvent(new Event('submit', { cancelable: true }));
  await vi.dynamicImportSettled();
  await drawn();
}

async function begin(protocol: string) {
  const on = await scene({ protocol, nodes: 3, config: { load: { sessions: 0 } } });
  await useByHand().enter();
  await drawn();
  show(ServerRows);
  show(NextStep);
  return on;
}

afterEach(clear);

it('a finger that rests on a cell opens its menu, and takes no step', SLOW, async () => {
  await begin('raft');
  const grid = Object.assign(one('[role="grid"]'), { setPointerCapture() {} });
  const [x, y] = control('1:stand')
    .getAttribute('transform')!
    .match(/[\d.]+/g)!
    .map(Number);
  const at = { clientX: x + 5, clientY: y + 5, pointerType: 'touch' };
  onTestFinished(() => void (isTouch.value = false));
  grid.dispatchEvent(new PointerEvent('pointerdown', at));
  await advanceClock(600);
  grid.dispatchEvent(new PointerEvent('pointerup', at));
  await drawn();
  expect([one('[role="menu"]').textContent, steps()]).toEqual(['Let n1 stand for election', []]);
});

it('figure 8 takes at most 28 clicks, and a handout keeps all but the buttons', () => {
  const run = new AuditScene(headerWith(FIGURE_8_START));
  const table = () => (run.advance(0, 0), rowsTable(run.world, { width: 1064, height: 200 }));
  run.cluster.command({ type: 'by-hand', on: true });
  for (const { clicks, logs } of FIGURE_8_PARTS) {
    for (const [node, column] of clicks.split(' ').map((place) => place.split(':'))) {
      const place = { row: Number(node) - 1, slot: Number(column), control: Number(column) ? undefined : column };
      run.cluster.command({ type: 'step', step: controlAt(table(), place)!.click!.step });
    }
    const { rows, columns } = table();
    expect(rows.map((_, i) => columns.map(({ cells }) => cells[i]?.rank ?? '').join(''))).toEqual(logs);
  }
  expect(run.world.steps.length).toBeLessThanOrEqual(28);
  const markup = withNames(run.world.names, () =>
    Object.values(drawRows(table()))
      .flat()
      .flatMap(([, , draw]) => draw())
      .join(''),
  );
  expect(withoutControls(markup)).toMatch(/leader, term 5.*>voted<.*Votes for S5 in term 5/s);
  expect(withoutControls(markup)).not.toMatch(/>(Stand|Crash|Restart|Copy|Ask|Election)</);
});

it.each(['raft', 'multipaxos', 'zab'])(
  '%s: a deposed leader can be selected, asked and made to copy',
  SLOW,
  async (protocol) => {
    await begin(protocol);
    await click('3:stand 2:vote');
    expect(control('2:vote').dataset.answer).toBe('voted');
    await click('2:stand 1:vote');
    await useByHand().take({ type: 'cut-off', nodes: [3] });
    await drawn();
    expect([one('[data-acting]').dataset.acting, one('[data-row="3"]').textContent]).toEqual([
      '2',
      expect.stringContaining('deposed'),
    ]);
    await click('3:stand');
    await ask();
    await click('1:1');
    expect(steps()).toEqual([
      'n3 asks n2 for votes',
      'n2 asks n1 for votes',
      'n3 is cut off',
      'n3 is asked to put x = 1',
      'n3 replicates 1 to n1',
    ]);
  },
);

it('the keyboard elects and copies, a refusal gives its rule, and a click in the past branches', async () => {
  const { branches } = await begin('raft');
  one('[role="grid"]').focus();
  for (const key of ['Enter', 'ArrowLeft', 'ArrowDown', 'Enter', 'Home', 'Enter']) {
    one('[role="grid"]').dispatchEvent(new KeyboardEvent('keydown', { key }));
    await drawn();
  }
  expect(steps()).toEqual(['n1 asks n2 for votes', 'n1 replicates 1 to n2']);
  await click('3:stand 2:vote');
  expect(control('2:vote').textContent).toContain('log is more up to date');
  useByHand().show(1);
  await drawn();
  await click('3:1');
  expect([steps().slice(1), branches.list.length]).toEqual([['n1 replicates 1 to n3'], 2]);
});

it('requests are written as steps, whose waiting messages name their slot and value', async () => {
  await begin('multipaxos');
  await click('1:stand 2:vote');
  await ask('sing');
  expect([one('[role="alert"]').textContent, one<HTMLInputElement>('form input').value]).toEqual([
    expect.stringContaining('"sing" is not an operation'),
    'sing',
  ]);
  // The field takes only the operation, so the form of a whole line would mislead.
  expect(one('[role="alert"]').textContent).not.toContain('is asked to');
  await ask();
  await useDatabase().operate({ type: 'put', key: 'y', value: '2' });
  await drawn();
  const { inboxes, steps: played } = useByHand();
  const waiting = inboxes.find(({ node }) => node === 2)!.messages.map(({ text }) => text);
  expect(waiting.slice(0, 2)).toEqual(['accept 1.1: slot 2, put y = 2', 'accept 1.1: slot 1, put x = 1']);
  expect(played.at(-1)!.messages.map(({ text }) => text)).toContain(waiting[0]);
  expect(control('3:vote').textContent).toBe('Ask');
  await ask('add n4');
  expect(steps().slice(1)).toEqual(['put x = 1', 'put y = 2', 'add n4'].map((what) => `n1 is asked to ${what}`));
  expect([control('4:vote').textContent, control('4:power').textContent]).toEqual(['not needed', 'Crash']);
});

it.each(['raft', 'multipaxos', 'zab'])(
  '%s tells a deposed leader’s entry from the one that replaces it',
  (protocol) => {
    const run = new AuditScene(headerWith({ protocol, nodes: 3, clients: 2, config: { load: { sessions: 0 } } }));
    const play = (step) => (run.cluster.command({ type: 'step', step }), run.advance(0, 0));
    const table = (node: number) =>
      rowsTable(run.world, { width: 1064, height: 200, picked: { node, seq: run.world.seq } });
    run.cluster.command({ type: 'by-hand', on: true });
    for (const node of [3, 2]) {
      play({ type: 'elect', node, to: node === 3 ? [1, 2] : [1] });
      play({ type: 'operate', node, operation: { type: 'put', key: 'x', value: `${node}` } });
    }
    play({ type: 'replicate', node: 2, to: [1] });
    expect(controlAt(table(3), { row: 1, slot: 1 })!.label).toBe('Copy');
    expect(controlAt(table(2), { row: 0, slot: 1 })!.click!.title).toContain('has it already');
    play({ type: 'replicate', node: 2, to: [3] });
    expect(table(2).columns[0].cells[2]!.phrases!.at(-1)!.join('value')).toMatch(/^2\S* \(was 1\S*\) value$/);
  },
);
