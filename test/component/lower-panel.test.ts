import { afterEach, describe, expect, it } from 'vitest';
import ViewSwitch from '../../renderer/panels/bar/ViewSwitch.vue';
import LowerPanel from '../../renderer/panels/lower/LowerPanel.vue';
import { clear, one, scene, settled, show } from './mounting.ts';

const SECOND = 1_000_000;

afterEach(clear);

describe('lower panel', () => {
  it('opens with its tab in the bar, with the tools of what it shows, and closes', async () => {
    const on = await scene({ us: SECOND });
    show(LowerPanel);
    show(ViewSwitch);
    await settled();
    expect(one('[role="tab"][aria-selected="true"]').textContent).toContain('Stage');
    one('[role="tab"]', 'Log').click();
    await settled();
    expect(on.ui.logOpen).toBe(true);
    expect(one('[role="tabpanel"] h2').textContent).toBe('Log');
    expect(one('header').querySelector('.chips')).not.toBeNull();
    expect(document.querySelectorAll('.row .sentence').length).toBeGreaterThan(3);
    one<HTMLButtonElement>('button[aria-label="Hide the lower panel"]').click();
    await settled();
    expect(on.ui.logOpen).toBe(false);
    expect(one('[role="tab"][aria-selected="true"]').textContent).toContain('Stage');
  });

  it('goes from view to view with the arrow keys', async () => {
    const on = await scene({ us: SECOND });
    show(ViewSwitch);
    await settled();
    const list = one('[role="tablist"]');
    for (const [key, name] of [
      ['ArrowRight', 'Diagram'],
      ['ArrowRight', 'Log'],
      ['ArrowRight', 'Instances'],
      ['End', 'History'],
      ['ArrowRight', 'Stage'],
    ] as const) {
      list.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));
      await settled();
      expect(one('[role="tab"][aria-selected="true"]').textContent).toContain(name);
    }
    expect(on.ui.logOpen).toBe(false);
  });
});
