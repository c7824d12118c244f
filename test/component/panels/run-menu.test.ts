import { afterEach, describe, expect, it } from 'vitest';
import RunMenu from '#renderer/panels/bar/RunMenu.vue';
import { clear, one, press, scene, settled, show } from '../support/mounting.ts';
import { opened } from '../support/program-scene.ts';

afterEach(() => {
  clear();
  delete document.documentElement.dataset.host;
});

describe.each([
  ['desktop', 'Save as…'],
  ['page', 'Reopen the original'],
])('the run menu of the %s', (host, own) => {
  it.each(['built-in', 'wall-clock', 'lock-step'] as const)('has at most ten entries in a %s run', async (kind) => {
    await (kind === 'built-in' ? scene() : opened(kind));
    document.documentElement.dataset.host = host;
    show(RunMenu);
    one('button.title').focus();
    press('Enter');
    await settled();
    expect(one('[role="menu"]').textContent).toContain(own);
    expect(document.querySelectorAll('[role="menuitem"]').length).toBeLessThanOrEqual(10);
  });
});
