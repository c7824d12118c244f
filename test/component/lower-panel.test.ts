import { afterEach, describe, expect, it } from 'vitest';
import { useActions } from '../../renderer/actions.ts';
import ViewSwitch from '../../renderer/panels/bar/ViewSwitch.vue';
import LowerPanel from '../../renderer/panels/lower/LowerPanel.vue';
import { clear, one, scene, settled, show } from './mounting.ts';

const SECOND = 1_000_000;

afterEach(clear);

describe('lower panel', () => {
  it("the lower panel opens from its tab with the view's toolbar, and closes", async () => {
    const on = await scene({ us: SECOND });
    show(LowerPanel);
    show(ViewSwitch);
    await settled();
    expect(one('[role="tab"][aria-selected="true"]').textContent).toContain('Stage');
    one('[role="tab"]', 'Events').click();
    await settled();
    expect(on.ui.lowerOpen).toBe(true);
    expect(one('[role="tabpanel"] h2').textContent).toBe('Events');
    expect(one('header').querySelector('.chips')).not.toBeNull();
    expect(document.querySelectorAll('.row .sentence').length).toBeGreaterThan(3);
    one<HTMLButtonElement>('button[aria-label="Hide the lower panel"]').click();
    await settled();
    expect(on.ui.lowerOpen).toBe(false);
    expect(one('[role="tab"][aria-selected="true"]').textContent).toContain('Stage');
  });

  it.each(['paxos', 'twophase'])(
    'the lower panel has no Database or History view in %s, even if one was open',
    async (protocol) => {
      const { ui, run } = await scene({ protocol: 'raft' });
      show(ViewSwitch);
      ui.showBelow('history');
      await run.newRun({ protocol, nodes: 3, seed: 1 });
      useActions().perform('show-database');
      await settled();
      expect(one('[role="tablist"]').textContent).not.toMatch(/Database|History/);
      expect(one('[aria-selected="true"]').textContent).toContain('Stage');
      expect(
        useActions()
          .offered()
          .map(({ id }) => id),
      ).not.toContain('show-database');
      await run.newRun({ protocol: 'zab', nodes: 3, seed: 1 });
      await settled();
      expect(one('[aria-selected="true"]').textContent).toContain('History');
    },
  );

  it('arrow keys switch the views of the lower panel', async () => {
    const on = await scene({ us: SECOND });
    show(ViewSwitch);
    await settled();
    const list = one('[role="tablist"]');
    for (const [key, name] of [
      ['ArrowRight', 'Diagram'],
      ['ArrowRight', 'Events'],
      ['Home', 'Stage'],
    ] as const) {
      list.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));
      await settled();
      expect(one('[role="tab"][aria-selected="true"]').textContent).toContain(name);
    }
    expect(on.ui.lowerOpen).toBe(false);
  });
});
