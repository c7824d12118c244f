import { afterEach, beforeEach, expect, it } from 'vitest';
import { isTouch } from '#renderer/lib/pointer.ts';
import { useStage } from '#renderer/stores/stage.ts';
import { useUi } from '#renderer/stores/ui.ts';
import { advanceClock, one, settled } from '../support/mounting.ts';
import { clearStage, node, placeOf, pointer, stage, stubStageLayout } from './stage-scene.ts';

const FINGER = { pointerType: 'touch' };
const WATER = { x: 5, y: 300 };
const actions = () => [...document.querySelectorAll<HTMLElement>('.node-actions button')];
const labels = () => actions().map(({ textContent }) => textContent.trim());

beforeEach(stubStageLayout);
afterEach(clearStage);
afterEach(() => void (isTouch.value = false));

/** The finger slips a little, as real ones do. */
async function tap(target: Element, at: { x: number; y: number }, heldMs = 0): Promise<void> {
  pointer('pointerdown', target, at, FINGER);
  pointer('pointermove', target, { ...at, x: at.x + 6 }, FINGER);
  await settled();
  await advanceClock(heldMs);
  pointer('pointerup', target, at, FINGER);
  await settled();
}

it('a tap on a node offers what applies to it, and only Log opens its panel', async () => {
  await stage();
  for (const label of ['Crash', 'Isolate']) {
    await tap(node(2), placeOf(2));
    actions()[labels().indexOf(label)]!.click();
    await settled();
  }
  await tap(node(2), placeOf(2));
  expect(labels()).toEqual(['Restart', 'Join', 'Log', 'Menu']);
  await tap(one('.stage'), WATER);
  expect(labels()).toEqual([]);
  await tap(node(2), placeOf(2));
  expect(useUi().tab).not.toBe('node');
  actions()[2]!.click();
  expect(useUi().tab).toBe('node');
});

it('a long press opens the menu of the pressed node, without a contextmenu event', async () => {
  await stage();
  await tap(node(3), placeOf(3), 700);
  expect(one('.menu-label').textContent).toBe('n3');
  expect(labels()).toEqual([]);
});

it('a single pattern needs no submenu', async () => {
  await stage();
  await tap(one('.stage'), WATER, 700);
  expect(one('.menu').textContent).toMatch(/Cut in a pattern: \w/);
});

it('a finger puts the knife away with a button', async () => {
  await stage();
  useStage().knife = 'kept';
  await tap(one('.stage'), WATER);
  expect(one('.preview').textContent).not.toContain('Esc');
  one<HTMLElement>('.preview button').click();
  expect(useStage().knife).toBe('away');
});
