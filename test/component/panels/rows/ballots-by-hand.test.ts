import { afterEach, expect, it } from 'vitest';
import ServerRows from '#renderer/panels/rows/ServerRows.vue';
import { useByHand } from '#renderer/stores/by-hand/by-hand.ts';
import { stepText } from '#cluster/step-syntax/step-text.ts';
import { rowsTable } from '#view/stage/rows/table.ts';
import { drawRows } from '#view/stage/rows/draw-rows.ts';
import { withNames } from '#util/names.ts';
import { attemptsIn } from '#test/support/view/attempts.ts';
import { cellOffers } from '#view/stage/rows/attempts/controls.ts';
import { Played } from '#test/support/trace.ts';
import { clear, flushThrottled, one, scene, settled, show } from '../../support/mounting.ts';

const cell = (place: string) => one(`[data-attempt-cell="1:${place}"]`);

async function point(place: string, ...types: string[]): Promise<void> {
  const [x, y] = cell(place)
    .getAttribute('transform')!
    .match(/[\d.]+/g)!
    .map(Number);
  const grid = Object.assign(one('[role="grid"]'), { setPointerCapture() {} });
  for (const type of types) grid.dispatchEvent(new PointerEvent(type, { clientX: x + 5, clientY: y + 5 }));
  await flushThrottled();
  await flushThrottled();
}

const click = (place: string) => point(place, 'pointerdown', 'pointerup');

async function choose(place: string, title: string): Promise<void> {
  await point(place, 'pointermove', 'contextmenu');
  one('[role="menuitem"]', title).click();
  await flushThrottled();
  await flushThrottled();
}

async function begin() {
  const on = await scene({ nodes: 3, client: { enabled: false } });
  const byHand = useByHand();
  await byHand.enter();
  await settled();
  show(ServerRows);
  async function prepare(node: number, round: number, value?: string): Promise<void> {
    await byHand.take({ type: 'prepare', node, round, to: [], ...(value && { value }) });
    await flushThrottled();
    await flushThrottled();
  }
  return { ...on, prepare, steps: () => byHand.steps.map(({ step }) => stepText(step)) };
}

afterEach(clear);

it('clicks on cells play the trace in which the highest vote wins', async () => {
  const { run, prepare, steps } = await begin();
  await prepare(1, 1, 'red');
  expect([cell('1.1:1:2').textContent, cell('1.1:2:2').textContent]).toEqual(['Deliver', 'Send']);
  for (const place of ['1.1:1:1', '1.1:1:2', '1.1:2:1']) await click(place);
  await prepare(3, 2, 'blue');
  for (const place of ['2.3:1:2', '2.3:1:3', '2.3:2:3']) await click(place);
  await prepare(1, 3);
  for (const place of ['3.1:1:1', '3.1:1:3', '3.1:2:1']) await click(place);
  expect(one('[data-caption="1"]').textContent).toContain('n1 and n3 hold blue, but in different ballots');
  await click('3.1:2:2');
  expect(run.world!.chosen.get(1)).toMatchObject({ value: 'blue', rank: { round: 3, node: 1 } });
  expect(steps().slice(0, 2)).toEqual(['n1 prepares 1 for red with n1, n2', 'n1 sends accept to n1']);
  await click('1.1:2:3');
  expect([steps().at(-1), cell('1.1:2:3').textContent]).toEqual(['n1 sends accept 1 to n3', 'refused for 3.1']);
});

it('a cell’s menu holds back, duplicates and drops, and an early accept is refused by the rule', async () => {
  const { ui, prepare, steps } = await begin();
  await prepare(1, 1, 'red');
  await choose('1.1:1:2', 'Deliver it, and hold back the reply');
  expect(cell('1.1:1:2').textContent).toBe('promised, waits');
  await click('1.1:1:2');
  await choose('1.1:1:3', 'Duplicate the prepare');
  for (let copies = 2; copies > 0; copies--) await choose('1.1:1:3', 'Drop the prepare');
  expect([cell('1.1:1:2').textContent, cell('1.1:1:3').textContent]).toEqual(['promised', '× dropped']);
  const { length } = steps();
  await click('1.1:2:2');
  expect(steps()).toHaveLength(length);
  expect(JSON.stringify(ui.toasts)).toContain('n1 has 1 of the 2 promises that it needs');
});

it('an exam’s names stand in the rows and the headings', () => {
  const played = Played.byHand({ names: ['A', 'B', 'C', 'P1'], acceptors: ['A', 'B', 'C'] });
  played.type('P1 prepares 1 for x with A, B');
  const layers = () => Object.values(drawRows(rowsTable(played.world, { width: 1064, height: 200 }))).flat();
  const text = withNames(played.world.names, () => layers().flatMap(([, , draw]) => draw()))
    .join('')
    .replace(/<[^>]*>/g, '');
  expect(text).toMatch(/^ABCP1.*P1 wants x/s);
});

it('a request that TCP keeps behind a cut says so, clicked or typed', () => {
  const played = Played.byHand({ transport: 'tcp' });
  played.type('n1 prepares 1 for x with n1, n2', 'n1 sends accept to n1', 'n2 is cut off');
  const { click } = cellOffers(played.world, 1, { facts: attemptsIn(played.world, 1)[0]!, phase: 2, voter: 2 });
  expect(played.type(stepText(click!.step))).toContain('TCP keeps the accept');
  expect(() => played.type('deliver accept from n1 to n2')).toThrow('n1 cannot reach n2, so TCP keeps');
});
