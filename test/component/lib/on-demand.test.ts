import { afterEach, expect, it, vi } from 'vitest';
import { h } from 'vue';
import { onDemand } from '#renderer/lib/on-demand.ts';
import { clear, scene, settled, show } from '../support/mounting.ts';

afterEach(clear);

it('a lazy component loads when it is first shown', async () => {
  await scene();
  const load = vi.fn<() => Promise<{ default: () => unknown }>>(async () => ({ default: () => h('p', 'here') }));
  const part = onDemand(load);
  expect(load).not.toHaveBeenCalled();
  show(part);
  await settled();
  expect(document.body.textContent).toBe('here');
});

it('a lazy component that fails to load shows an error and closes its dialog', async () => {
  const { ui } = await scene();
  ui.dialog = { name: 'manual' };
  show(onDemand(() => Promise.reject(new Error('The file is gone.'))));
  await settled();
  expect(ui.covered).toBe(false);
  expect(ui.toasts).toMatchObject([
    {
      title: 'Part of the window could not be loaded',
      detail: expect.stringContaining('restart Synod. The file is gone.'),
    },
  ]);
});
