import { afterEach, expect, it } from 'vitest';
import StepsEditor from '#renderer/panels/steps/StepsEditor.vue';
import { useByHand } from '#renderer/stores/by-hand.ts';
import { clear, flushThrottled, one, scene, show } from './mounting.ts';

afterEach(clear);

it('the editor of steps says that a drag between them is not part of the text', async () => {
  const { run } = await scene({ nodes: 3, client: { enabled: false } });
  const byHand = useByHand();
  await byHand.enter();
  await flushThrottled();
  for (const node of [1, 2]) {
    await byHand.take({ type: 'prepare', node, round: 1, value: 'red', to: [3] });
    await flushThrottled();
  }
  show(StepsEditor);
  expect(byHand.steps).toHaveLength(2);
  expect(document.querySelector('[role="note"]')).toBeNull();
  await run.command({ type: 'partition', groups: [[1], [2, 3]] });
  await flushThrottled();
  expect(one('[role="note"]').textContent).toContain('stays in the old branch');
});
