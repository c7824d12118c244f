import { afterEach, beforeEach, expect, it } from 'vitest';
import { useActions } from '#renderer/actions/actions.ts';
import { useBranches } from '#renderer/stores/time/branches.ts';
import { advanceClock, one, play, settled, type TestScene } from '../support/mounting.ts';
import { clearStage, drag, node, placeOf, pointer, stage, stubStageLayout } from './stage-scene.ts';
import { SLOW } from '../../support/tiers.ts';

beforeEach(stubStageLayout);
afterEach(clearStage);

const captions = () => [...document.querySelectorAll<HTMLElement>('.caption')];
const islands = () => captions().map(({ dataset }) => dataset.island);
const verdicts = () => captions().map((caption) => caption.getAttribute('aria-label')!.split(', ').at(-1));

function healSpot(): { x: number; y: number } {
  const { left, top } = one<HTMLElement>('.heal').style;
  return { x: parseFloat(left), y: parseFloat(top) };
}

async function drop(at: { x: number; y: number }): Promise<void> {
  pointer('pointerup', one('.stage'), at);
  await settled();
}

async function split(): Promise<TestScene> {
  const made = await stage(100_000, { client: { enabled: false } });
  await made.run.command({ type: 'partition', groups: [[1, 2], [3, 4, 5]] }); // prettier-ignore
  await settled();
  return made;
}

async function bridged(): Promise<TestScene> {
  const made = await stage(100_000, { client: { enabled: false } });
  await made.run.command({ type: 'cut-pattern', pattern: 'bridge', nodes: [3] });
  await settled();
  await advanceClock(2000);
  return made;
}

it('a node that is dropped between two islands reaches both, and one undo takes that back', async () => {
  const { run } = await split();
  const at = healSpot();
  await drag(3, at);
  expect(one('.preview').textContent).toBe('a bridge: n3 reaches both sides · heals 2 links');
  expect(islands()).toEqual(['1,2,3', '3,4,5']);
  await drop(at);
  expect([run.world!.groups.length, run.world!.cuts.size]).toEqual([1, 8]);
  expect(islands()).toEqual(['1,2,3', '3,4,5']);
  expect(one('.headline').textContent).toContain('Only n3 reaches both sides.');
  await useBranches().undo();
  await settled();
  expect([islands(), run.world!.cuts.size]).toEqual([['1,2', '3,4,5'], 0]);
});

it('a bridge that is dragged onto one side leaves a partition, and no cut', SLOW, async () => {
  const { run } = await bridged();
  const at = placeOf(4);
  await drag(3, at);
  await drop(at);
  expect([islands(), run.world!.cuts.size]).toEqual([['1,2', '3,4,5'], 0]);
});

it('a bridge that is only nudged stays', SLOW, async () => {
  const { run } = await bridged();
  const at = { x: placeOf(3).x + 20, y: placeOf(3).y };
  await drag(3, at);
  await drop(at);
  expect([islands(), run.changes]).toEqual([['1,2,3', '3,4,5'], 1]);
});

it('the captions of a bridge allow for what its shared node reaches', SLOW, async () => {
  const made = await bridged();
  const crash = async (id: number) => {
    await made.run.command({ type: 'crash', node: id });
    await play(made, 100_000);
    return verdicts();
  };
  expect(await crash(1)).toEqual(['cannot choose alone', 'can choose']);
  expect(await crash(5)).toEqual(['can choose only through n3', 'can choose only through n3']);
  expect(await crash(3)).toEqual(['cannot choose', 'cannot choose']);
  expect(one('.headline').textContent).not.toContain('reaches both');
});

it('Heal ends a partition and cuts in one act', SLOW, async () => {
  const { run } = await split();
  await run.command({ type: 'cut', links: [{ from: 3, to: 4 }] });
  await settled();
  expect(document.querySelectorAll('[data-action="heal"]')).toHaveLength(1);
  useActions().perform('heal');
  await settled();
  expect([islands(), run.world!.cuts.size]).toEqual([['1,2,3,4,5'], 0]);
  expect(document.querySelector('[data-action="heal"]')).toBeNull();
  await useBranches().undo();
  await settled();
  expect([islands(), run.world!.cuts.size]).toEqual([['1,2', '3,4,5'], 1]);
});

it('By hand, the drop and Heal are written as steps, also with a client on each side', SLOW, async () => {
  const { run } = await stage(100_000, { protocol: 'raft' });
  await run.command({ type: 'partition', groups: [[1, 2, 16], [3, 4, 5, 17]] }); // prettier-ignore
  await run.command({ type: 'by-hand', on: true });
  await advanceClock(2000);
  const at = healSpot();
  await drag(3, at);
  await drop(at);
  expect(islands()).toEqual(['1,2,3,16', '3,4,5,17']);
  useActions().perform('heal');
  await settled();
  expect(run.world!.steps.map(({ step }) => step.type)).toEqual(['cut', 'cut', 'heal', 'mend']);
});

it('the menu of a node makes a bridge without a pointer', SLOW, async () => {
  await split();
  node(3).dispatchEvent(new MouseEvent('contextmenu', { bubbles: true, cancelable: true }));
  await settled();
  one('[role="menuitem"]', 'Bridge to the island of n1 and n2').click();
  await settled();
  expect(islands()).toEqual(['1,2,3', '3,4,5']);
});

it('where a lesson asks for a partition, a drop between islands and Heal give nothing else', SLOW, async () => {
  const { run } = await split();
  await run.command({ type: 'cut', links: [{ from: 4, to: 5 }] });
  run.askedTypes = ['partition'];
  await settled();
  const at = healSpot();
  await drag(3, at);
  await drop(at);
  expect(islands()).toEqual(['1,2', '3', '4,5']);
  useActions().perform('heal');
  await settled();
  expect([islands(), run.world!.cuts.size]).toEqual([['1,2,3,4,5'], 1]);
});
