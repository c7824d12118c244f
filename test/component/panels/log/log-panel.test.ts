import { afterEach, describe, expect, it } from 'vitest';
import { watch } from 'vue';
import LogPanel from '#renderer/panels/log/LogPanel.vue';
import { eventually } from '#test/support/eventually.ts';
import { clear, one, pick, play, scene, settled, show } from '../../support/mounting.ts';
import { SLOW } from '#test/support/tiers.ts';

const SECOND = 1_000_000;
const texts = (): string[] => [...document.querySelectorAll('.row .sentence')].map((each) => each.textContent);
const list = (): HTMLElement => one('[role="list"]');

/** happy-dom has no layout, so this sets the position and fires the event by hand. */
async function scrolledTo(top: number): Promise<void> {
  list().scrollTop = top;
  list().dispatchEvent(new Event('scroll'));
  await settled();
}

async function showEvents(): Promise<void> {
  show(LogPanel);
  await pick('[data-filter="depth"]', 'Every event');
}

const onlyDecisions = () => pick('[data-filter="depth"]', 'Messages', 'Faults', 'Requests', 'Notes');

afterEach(clear);

describe('the Events panel', () => {
  it('the empty Events panel shows a placeholder', async () => {
    await scene({ us: 0 });
    await showEvents();
    await pick('[data-filter="depth"]', 'Faults');
    expect(document.body.textContent).toMatch(/No event matches this filter|Events appear here/);
  });

  it('the Events panel renders only the visible rows', async () => {
    const on = await scene({ us: 60 * SECOND });
    await showEvents();
    // The index reaches the oldest rows last.
    await eventually(async () => {
      await scrolledTo(0);
      expect(texts()[0]).toBe('n1 started');
    });
    expect(on.run.rows.length).toBeGreaterThan(500);
    expect(texts().length).toBeLessThan(40);
  });

  it('the rows of a run are gone at once when a run of another protocol begins', async () => {
    const on = await scene({ us: 20 * SECOND });
    await showEvents();
    await eventually(() => expect(texts().join()).toContain('accept'));
    const seen = Promise.withResolvers<string[]>();
    watch(
      () => on.run.protocol,
      () => seen.resolve(texts()),
      { flush: 'post', once: true },
    );
    await on.bridge.request('session:new', { protocol: 'multipaxos', nodes: 3, seed: 1, paused: true });
    expect(await seen.promise).toEqual([]);
  });

  it('the Events panel filters by kind of event', async () => {
    await scene({ us: 20 * SECOND });
    await showEvents();
    await onlyDecisions();
    await scrolledTo(0);
    expect(texts().length).toBeGreaterThan(3);
    expect(texts().every((text) => text.includes('is chosen in'))).toBe(true);
  });

  it('the Events panel filters by node', async () => {
    await scene({ us: 20 * SECOND });
    await showEvents();
    await pick('[data-filter="nodes"]', 'n4');
    await scrolledTo(0);
    expect(texts().length).toBeGreaterThan(3);
    expect(texts().every((text) => /\bn4\b/.test(text))).toBe(true);
  });

  it('the Events panel filters by regular expression, and reports an invalid one', SLOW, async () => {
    await scene({ us: 20 * SECOND });
    await showEvents();
    const input = one<HTMLInputElement>('.search input');
    input.value = '/promise(d)? \\d/';
    input.dispatchEvent(new Event('input'));
    await settled();
    await scrolledTo(0);
    expect(texts().length).toBeGreaterThan(3);
    expect(texts().every((text) => /promise(d)? \d/.test(text))).toBe(true);
    input.value = '/promise(/';
    input.dispatchEvent(new Event('input'));
    await settled();
    expect(one('#log-filter-error').textContent).toContain('Not a regular expression');
    expect(input.getAttribute('aria-invalid')).toBe('true');
  });

  it('the Events panel selects the node and the instance of a row that is clicked', SLOW, async () => {
    const on = await scene({ us: 20 * SECOND });
    await showEvents();
    await onlyDecisions();
    await scrolledTo(0);
    one('.place:first-child .row').click();
    expect(on.selection.slot).toBe(1);
    expect(on.selection.node).toBe(Number(/^n(\d)/.exec(texts()[0]!)![1]));
  });

  it(
    'the Events panel says that it searched only the latest events, and drops a selection of older ones',
    SLOW,
    async () => {
      const on = await scene({ us: 20 * SECOND });
      await showEvents();
      await onlyDecisions();
      await scrolledTo(0);
      one('.place:first-child .row').dispatchEvent(new MouseEvent('click', { bubbles: true, shiftKey: true }));
      await eventually(() => one('button[aria-label="Copy the selected event"]'));
      on.run.liveRows().clear();
      await on.run.command({ type: 'crash', node: 2 });
      await eventually(() =>
        expect(one('.nothing').textContent).toMatch(/^None of the \d+ latest events matches this filter/),
      );
      one('button[aria-label^="Copy the events that are listed"]').click();
      await settled();
      expect(on.bridge.copied).toBeNull();
    },
  );

  it('the Events panel copies the events that are selected, or all that are listed', SLOW, async () => {
    const on = await scene({ us: 20 * SECOND });
    await showEvents();
    await onlyDecisions();
    await scrolledTo(0);
    const shown = texts();
    const click = (row: number): boolean =>
      document
        .querySelectorAll('.place .row')
        .item(row)
        .dispatchEvent(new MouseEvent('click', { bubbles: true, shiftKey: true }));
    const copied = async (label: string): Promise<(string | undefined)[]> => {
      one<HTMLButtonElement>(`button[aria-label^="${label}"]`).click();
      await settled();
      return (on.bridge.copied as { text: string }).text.split('\n').map((line) => line.split('\t')[1]);
    };
    expect((await copied('Copy the events that are listed')).slice(0, shown.length)).toEqual(shown);
    click(3);
    click(1);
    await settled();
    expect(document.querySelectorAll('.marked')).toHaveLength(3);
    expect(await copied('Copy the 3 selected events')).toEqual(shown.slice(1, 4));
    list().dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowDown', shiftKey: true }));
    await settled();
    expect(await copied('Copy the 2 selected events')).toEqual(shown.slice(2, 4));
    list().dispatchEvent(new KeyboardEvent('keydown', { key: 'Escape' }));
    await settled();
    expect(document.querySelectorAll('.marked')).toHaveLength(0);
  });

  it(
    'the Events panel stops following when the user scrolls up, counts new rows, and follows again on a click',
    SLOW,
    async () => {
      const on = await scene({ us: 20 * SECOND });
      await showEvents();
      await settled();
      Object.defineProperty(list(), 'scrollHeight', { configurable: true, value: 9999 });
      list().dispatchEvent(new WheelEvent('wheel', { deltaY: -50 }));
      await settled();
      expect(one('.pill').textContent).toBe('Latest');
      await play(on, 6 * SECOND);
      expect(one('.pill').textContent).toMatch(/Latest· \d+\+? new/);
      one<HTMLButtonElement>('.pill').click();
      await settled();
      expect(document.querySelector('.pill')).toBeNull();
    },
  );

  it('the Events panel marks a gap where events came too fast to be shown', SLOW, async () => {
    const on = await scene({ us: 5 * SECOND });
    await showEvents();
    on.bridge.cluster.runUntil(20 * SECOND);
    on.bridge.frame();
    on.bridge.cluster.runUntil(21 * SECOND);
    on.bridge.emit('frame', on.bridge.frame(true));
    await settled();
    const titles: string[] = [];
    for (let top = 0; top < on.run.rows.length * 24; top += 480) {
      await scrolledTo(top);
      titles.push(...[...document.querySelectorAll('.gap')].map((each) => each.getAttribute('title')!));
    }
    expect(new Set(titles).size).toBe(1);
    expect(titles[0]).toMatch(/^[\d,]+ events before this one came too fast/);
  });
});
