import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { useTimeline } from '#renderer/stores/time/timeline.ts';
import { usePacketKinds } from '#renderer/stores/packet-kinds.ts';
import type { PaxosSlot } from '#protocols/paxos-family/view.ts';
import { one, play, press, settled, advanceClock } from '../support/mounting.ts';
import { clearStage, drag, stubStageLayout, node, placeOf, pointer, stage } from './stage-scene.ts';
import { SLOW } from '../../support/tiers.ts';

beforeEach(stubStageLayout);
afterEach(clearStage);

describe('the stage', () => {
  it('the stage gives every node a full accessible name', async () => {
    const { run } = await stage(3_500_000);
    expect(document.querySelectorAll('[data-node]')).toHaveLength(5);
    const slot = run.world!.nodes.get(2)!.view!.slots.at(-1) as PaxosSlot;
    const name = node(2).getAttribute('aria-label')!;
    expect(name).toMatch(/^n2, proposer acceptor learner, up, /);
    expect(name).toContain(
      `accepted ${slot.accepted!.ballot.round}.${slot.accepted!.ballot.node} ${slot.accepted!.value}`,
    );
    expect(name).toMatch(/island of n1, n2, n3, n4 and n5$/);
  });

  it('the stage shows the roles of each node, and counts only acceptors', async () => {
    const roles = [['proposer'], ['acceptor'], ['acceptor'], ['acceptor', 'proposer'], ['learner']];
    await stage(8_000_000, { config: { roles } });
    expect(node(1).querySelector('.plate')!.textContent).toContain('proposer');
    expect(node(5).querySelector('.plate')!.textContent.trim()).toBe('learner');
    expect(one('.caption').textContent).toContain('3 of 3 acceptors');
  });

  it('the stage says whether each island can decide', async () => {
    const made = await stage();
    expect(one('.caption').textContent.replace(/\s+/g, ' ').trim()).toBe('Can choose (has 5 of 5)');
    await made.run.command({
      type: 'partition',
      groups: [
        [1, 2, 3],
        [4, 5],
      ],
    });
    await settled();
    const captions = [...document.querySelectorAll('.caption')].map((caption) => caption.getAttribute('aria-label'));
    expect(captions).toEqual([
      'Island of n1, n2 and n3: 3 of 5 acceptors, 3 needed, can choose',
      'Island of n4 and n5: 2 of 5 acceptors, 3 needed: one more would do, cannot choose',
    ]);
    expect(one('[data-action="heal"]').textContent).toBe('Heal');
  });

  it('the stage hides the gossip timer while gossip packets are hidden', SLOW, async () => {
    const { run } = await stage();
    const kinds = usePacketKinds();
    expect([...run.world!.nodes.get(1)!.timers.keys()]).toContain(kinds.hiddenTimer);
    kinds.toggle(run.protocol.messages.findIndex(({ name }) => name === 'query'));
    expect(kinds.hiddenTimer).toBeUndefined();
  });

  it('the stage marks a crashed node', async () => {
    const made = await stage();
    await made.run.command({ type: 'crash', node: 3 });
    await settled();
    expect(node(3).classList).toContain('down');
    expect(node(3).getAttribute('aria-label')).toMatch(/^n3, proposer acceptor learner, crashed, /);
    expect(one('.caption').textContent).toContain('4 of 5');
    await made.run.command({ type: 'restart', node: 3 });
    await play(made, 1000);
    expect(node(3).getAttribute('aria-label')).toContain('restarted once');
    expect(one('.badge.again').textContent.trim()).toBe('1');
  });

  it('the stage previews and then isolates a node that is dropped outside its island', async () => {
    const made = await stage();
    await drag(2, { x: 960, y: 560 });
    expect(one('.preview').textContent).toBe('cuts 4 links · leaves 4 of 5 acceptors together');
    expect([...document.querySelectorAll('.caption')].map((c) => c.getAttribute('data-island'))).toEqual([
      '1,3,4,5',
      '2',
    ]);
    expect(made.run.world!.groups).toHaveLength(1);
    pointer('pointerup', one('.stage'), { x: 960, y: 560 });
    await settled();
    expect(made.run.world!.groups).toEqual([[1, 3, 4, 5], [2]]);
    expect(document.querySelector('.preview')).toBeNull();
  });

  it('the stage shows the partition of a past moment even while a drop is pending', async () => {
    const made = await stage();
    made.bridge.delays.set('session:command', new Promise(() => {}));
    await drag(2, { x: 960, y: 560 });
    pointer('pointerup', one('.stage'), { x: 960, y: 560 });
    await settled();
    expect(document.querySelectorAll('.caption')).toHaveLength(2);
    useTimeline().seek(100);
    await advanceClock(50);
    expect(made.run.past!.seq).toBe(100);
    expect(document.querySelectorAll('.caption')).toHaveLength(1);
  });

  it('the stage forks a branch when a node is dropped in the past, without the islands flickering', SLOW, async () => {
    const made = await stage();
    useTimeline().seek(100);
    await advanceClock(50);
    await drag(2, { x: 960, y: 560 });
    pointer('pointerup', one('.stage'), { x: 960, y: 560 });
    for (let look = 0; look < 5; look++) {
      await settled();
      expect(document.querySelectorAll('.caption')).toHaveLength(2);
    }
    expect(made.run.past).toBeNull();
    expect(made.run.session!.branch).toBe(2);
    expect(made.run.world!.groups).toEqual([[1, 3, 4, 5], [2]]);
    expect(made.run.world!.seq).toBeLessThan(130);
  });

  it('dragging a node back heals the partition', async () => {
    const made = await stage();
    await made.run.command({ type: 'partition', groups: [[1, 3, 4, 5], [2]] });
    await advanceClock(700);
    await drag(2, placeOf(4));
    expect(one('.preview').textContent).toBe('heals 4 links · brings 5 of 5 acceptors together');
    pointer('pointerup', one('.stage'), placeOf(4));
    await settled();
    expect(made.run.world!.groups).toHaveLength(1);
  });

  it('the stage cancels a drag on Escape', async () => {
    const made = await stage();
    await drag(2, { x: 960, y: 560 });
    press('Escape');
    await settled();
    expect(document.querySelector('.preview')).toBeNull();
    pointer('pointerup', one('.stage'), { x: 960, y: 560 });
    await settled();
    expect(made.run.world!.groups).toHaveLength(1);
    expect(made.bridge.requests.some(({ channel }) => channel === 'session:command')).toBe(false);
  });

  it('the stage reverts a drop that the main process refuses', async () => {
    const made = await stage();
    const before = placeOf(2);
    vi.spyOn(made.bridge, 'request').mockResolvedValue({ ok: false, error: 'not now' });
    await drag(2, { x: 960, y: 560 });
    pointer('pointerup', one('.stage'), { x: 960, y: 560 });
    await settled();
    expect(document.querySelectorAll('.caption')).toHaveLength(1);
    // The duration of the slide back depends on the frame rate.
    await expect.poll(() => Math.hypot(placeOf(2).x - before.x, placeOf(2).y - before.y)).toBeLessThan(1);
    expect(made.ui.toasts.at(-1)!.detail).toBe('Not now.');
  });

  it('the stage moves several selected nodes together', async () => {
    const made = await stage();
    for (const id of [2, 3]) {
      pointer('pointerdown', node(id), placeOf(id), { shiftKey: true });
      pointer('pointerup', one('.stage'), placeOf(id), { shiftKey: true });
    }
    await settled();
    expect(node(2).classList).toContain('together');
    await drag(3, { x: 960, y: 560 });
    pointer('pointerup', one('.stage'), { x: 960, y: 560 });
    await settled();
    expect(made.run.world!.groups).toEqual([
      [1, 4, 5],
      [2, 3],
    ]);
  });

  it('the stage opens the inspector for a node that is clicked, or entered from the keyboard', async () => {
    const made = await stage();
    pointer('pointerdown', node(4), placeOf(4));
    pointer('pointerup', one('.stage'), placeOf(4));
    expect(made.selection.node).toBe(4);
    expect(made.ui.tab).toBe('node');
    node(5).dispatchEvent(new MouseEvent('click', { bubbles: true, detail: 0 }));
    expect(made.selection.node).toBe(5);
  });

  it('the stage is a single Tab stop, with arrow keys to move between nodes', async () => {
    const made = await stage();
    const stops = () =>
      [...document.querySelectorAll<HTMLElement>('[data-node]')].filter((element) => element.tabIndex === 0);
    expect(stops().map((element) => element.dataset.node)).toEqual(['1']);
    node(1).focus();
    press('ArrowRight');
    await settled();
    expect(document.activeElement).toBe(node(2));
    press('ArrowDown');
    await settled();
    expect(document.activeElement).toBe(node(3));
    expect(made.selection.node).toBe(3);
    expect(stops().map((element) => element.dataset.node)).toEqual(['3']);
  });
});
