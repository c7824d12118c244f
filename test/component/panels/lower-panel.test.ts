import { afterEach, describe, expect, it } from 'vitest';
import { useActions } from '#renderer/actions/actions.ts';
import LowerPanel from '#renderer/panels/lower/LowerPanel.vue';
import { clear, one, scene, settled, show } from '../support/mounting.ts';

const SECOND = 1_000_000;

afterEach(clear);

describe('lower panel', () => {
  it('the lower panel starts on the rows, shows a view with its toolbar, and folds', async () => {
    const on = await scene({ us: SECOND });
    show(LowerPanel);
    await settled();
    expect(one('[role="tab"][aria-selected="true"]').textContent).toContain('Ballots');
    one('[role="tab"]', 'Events').click();
    await settled();
    expect(on.ui.lowerOpen).toBe(true);
    expect(one('header').querySelector('[data-filter]')).not.toBeNull();
    expect(document.querySelectorAll('.line .sentence').length).toBeGreaterThan(3);
    useActions().perform('toggle-log');
    await settled();
    expect(one('[role="tabpanel"]').style.display).toBe('none');
    one('[role="tab"]', 'Ballots').click();
    await settled();
    expect(one('[role="tabpanel"]').style.display).toBe('');
  });

  it.each(['paxos', 'twophase'])(
    'the lower panel has no Database or History view in %s, even if one was open',
    async (protocol) => {
      const { ui, run } = await scene({ protocol: 'raft' });
      show(LowerPanel);
      ui.showBelow('history');
      await run.newRun({ protocol, nodes: 3, seed: 1 });
      useActions().perform('show-database');
      await settled();
      expect(one('[role="tablist"]').textContent).not.toMatch(/Database|History/);
      expect(one('[role="tab"][aria-selected="true"]').id).toBe('view-rows');
      expect(
        useActions()
          .offered()
          .map(({ id }) => id),
      ).not.toContain('show-database');
      await run.newRun({ protocol: 'zab', nodes: 3, seed: 1 });
      await settled();
      expect(one('[role="tab"][aria-selected="true"]').textContent).toContain('History');
    },
  );

  it('arrow keys switch the views of the lower panel', async () => {
    const on = await scene({ us: SECOND });
    show(LowerPanel);
    await settled();
    const list = one('[role="tablist"]');
    for (const [key, name] of [
      ['ArrowRight', 'Results'],
      ['ArrowRight', 'Diagram'],
      ['ArrowRight', 'Events'],
      ['Home', 'Ballots'],
    ] as const) {
      list.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));
      await settled();
      expect(one('[role="tab"][aria-selected="true"]').textContent).toContain(name);
    }
    expect(on.ui.lowerTab).toBe('rows');
  });
});
