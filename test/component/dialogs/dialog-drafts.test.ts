import { afterEach, beforeEach, expect, it } from 'vitest';
import ComparisonLayer from '#renderer/features/experiments/ComparisonLayer.vue';
import OpenDialog from '#renderer/dialogs/OpenDialog.vue';
import { useNotes } from '#renderer/stores/notes.ts';
import { clear, one, press, scene, settled, show, type TestScene } from '../support/mounting.ts';
import { SLOW } from '#test/support/tiers.ts';

let on: TestScene;

beforeEach(async () => {
  on = await scene();
  show(OpenDialog);
  show(ComparisonLayer);
});
afterEach(clear);

async function fieldAfter(open: () => void, selector = 'textarea'): Promise<HTMLInputElement> {
  open();
  await settled();
  while (on.ui.dialog?.name === 'protocols' && !one<HTMLButtonElement>('button', 'Next').disabled) {
    one('button', 'Next').click();
    await settled();
  }
  return one<HTMLInputElement>(selector);
}

async function typeAndLeave(field: HTMLInputElement, value: string): Promise<void> {
  Object.assign(field, { value }).dispatchEvent(new Event('input'));
  press('Escape');
  await settled();
  expect(on.ui.dialog).toBeNull();
}

it.each([
  ['note', '[aria-label="Answer 2"]', '42'],
  ['scenario', '#scenario-title', '42'],
  ['propose', '#propose-value', ''],
  ['export', '[placeholder="the end"]', ''],
  ['new-run', '#new-run-seed', ''],
  ['given', '#given-seed', ''],
  ['protocols', '#compare-seed', ''],
  ['learn', '.seed input', ''],
] as const)('the %s dialog keeps its draft', SLOW, async (name, selector, unsaved) => {
  const open = () => on.ui.open(name === 'scenario' ? { name: 'export', asScenario: true } : { name, node: 1 });
  await typeAndLeave(await fieldAfter(open, selector), '42');
  expect(on.bridge.draft).toBe(unsaved);
  expect((await fieldAfter(open, selector)).value).toBe('42');
});

it.each([
  ['Save', () => one('form').dispatchEvent(new Event('submit', { cancelable: true }))],
  ['Cancel', () => one('button', 'Cancel').click()],
])('%s discards the draft of a note', async (_title, finish) => {
  const { write } = useNotes();
  await typeAndLeave(await fieldAfter(write), 'Half a note. '.repeat(20));
  expect(on.bridge.draft).toMatch(/^Half a note.*…$/);
  await fieldAfter(write);
  finish();
  await settled();
  expect([on.bridge.draft, (await fieldAfter(write)).value]).toEqual(['', '']);
});

it('each note has its own draft', async () => {
  const { write } = useNotes();
  await typeAndLeave(await fieldAfter(write), 'New');
  expect((await fieldAfter(() => write({ at: 0, seq: 0, text: 'Old' }))).value).toBe('Old');
});
