import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import HistoryPanel from '#renderer/panels/history/HistoryPanel.vue';
import LowerPanel from '#renderer/panels/lower/LowerPanel.vue';
import { useLinearizability } from '#renderer/stores/linearizability.ts';
import { readHistory } from '#cluster/checks/linearizability/read-file.ts';
import { eventually } from '#test/support/eventually.ts';
import { clear, one, play, press, scene, settled, show, advanceClock, type TestScene } from '../support/mounting.ts';
import { SLOW } from '#test/support/tiers.ts';

const SECOND = 1_000_000;

// happy-dom has no layout, but the chart needs a width.
beforeAll(
  () => void Object.defineProperty(HTMLElement.prototype, 'clientWidth', { configurable: true, get: () => 900 }),
);
afterAll(() => void Reflect.deleteProperty(HTMLElement.prototype, 'clientWidth'));
afterEach(clear);

/** Waits for the verdict on the current moment. */
async function judged(on: TestScene): Promise<ReturnType<typeof useLinearizability>> {
  const store = useLinearizability();
  await eventually(() => expect(store.judged?.seq).toBe(on.timeline.position));
  await settled();
  return store;
}

async function staleRead(): Promise<TestScene> {
  const on = await scene();
  await on.run.switchRun('Open', on.bridge.request('library:open', { name: 'stale-read' }));
  await play(on, 40 * SECOND);
  return on;
}

const verdict = (): string => one('.verdict strong').textContent;
const field = (): HTMLElement => one('[role="grid"]');
const spoken = (): string => one('#operation-in-focus').textContent;

describe('the History panel', () => {
  it('the History panel explains that it is empty when the protocol has no clients', async () => {
    await scene({ us: SECOND });
    show(HistoryPanel);
    await settled();
    expect(document.body.textContent).toContain('No clients, no history');
    expect(document.body.textContent).toContain('has no clients');
  });

  it('the History panel reports that there are no requests yet', async () => {
    const on = await scene({ protocol: 'multipaxos', config: { load: { sessions: 0 } }, us: SECOND });
    show(HistoryPanel);
    await judged(on);
    expect(verdict()).toBe('No requests yet');
  });

  it.each(['multipaxos', 'raft', 'zab'])(
    'passes a history of %s only once it has an answer',
    SLOW,
    async (protocol) => {
      const on = await scene({ protocol, seed: 1, us: 0 });
      const crashed = [1, 2, 3];
      for (const node of crashed) await on.run.command({ type: 'crash', node, point: 'now' });
      await play(on, 5 * SECOND);
      show(HistoryPanel);
      await judged(on);
      expect([verdict(), one('.verdict.unknown .why').textContent]).toEqual([
        'Nothing to judge',
        'no operation was answered',
      ]);
      for (const node of crashed) await on.run.command({ type: 'restart', node, disk: 'kept' });
      await play(on, 20 * SECOND);
      await judged(on);
      expect(verdict()).toBe('Linearizable');
    },
  );

  it(
    'the History panel shows a linearizable history, including operations that the world has dropped',
    SLOW,
    async () => {
      const on = await scene({
        protocol: 'multipaxos',
        seed: 3,
        config: { load: { sessions: 4, pause: 0 } },
        us: 80 * SECOND,
      });
      show(HistoryPanel);
      const { picture, calls } = await judged(on);
      await settled();
      expect(calls().length).toBeGreaterThan(250);
      expect(picture!.bars).toHaveLength(calls().length);
      expect(picture!.lanes.length).toBeGreaterThan(1);
      expect(verdict()).toBe('Linearizable');
      expect(document.body.textContent).toMatch(/\d+ operations · database model/);
    },
  );

  it('the History panel does not flash "No requests yet" when opened after a verdict', SLOW, async () => {
    const on = await scene({ protocol: 'multipaxos', seed: 3, config: { load: { sessions: 1 } }, us: 20 * SECOND });
    on.ui.showBelow('log');
    show(LowerPanel);
    await judged(on);
    // The verdict becomes stale here, because a hidden panel rarely refreshes.
    await play(on, SECOND);
    on.ui.showBelow('history');
    await settled();
    expect(document.body.textContent).not.toContain('No requests yet');
    for (let i = 0; i < 50 && document.querySelector('[role="grid"]') === null; i++) await advanceClock(20);
    expect(field()).not.toBeNull();
    expect(one<HTMLButtonElement>('[aria-label="Save the history"]').disabled).toBe(false);
  });

  it(
    'the History panel names the operation that cannot be linearized, and seeks to its request and its reply',
    SLOW,
    async () => {
      const on = await staleRead();
      show(HistoryPanel);
      const { judged: found, calls } = await judged(on);
      await settled();
      expect(verdict()).toBe('Not linearizable');
      expect(one('.verdict .why').textContent).toContain(
        'c1 get x → old fits nowhere: after numbers 1 to 2 it would return new',
      );
      if (found!.verdict.type !== 'violation') throw new Error('it is one');
      const blocked = calls()[found!.verdict.failure.longest[0]!.blocked]!;
      field().focus();
      await settled();
      expect(spoken()).toMatch(/^c1: get x, answered old, fits nowhere; requested at /);
      press('Enter');
      await settled();
      expect(on.run.past?.seq).toBe(blocked.invoked + 1);
      await judged(on);
      await settled();
      // The read had not returned yet.
      expect(verdict()).toBe('Linearizable');
      press('Enter', { shiftKey: true });
      await settled();
      expect(on.run.past?.seq).toBe(blocked.returned + 1);
      await judged(on);
      await settled();
      expect(verdict()).toBe('Not linearizable');
    },
  );

  it('the History panel can be navigated with the keyboard', async () => {
    const on = await staleRead();
    show(HistoryPanel);
    await judged(on);
    await settled();
    field().focus();
    press('Home');
    await settled();
    expect(spoken()).toMatch(/^c1: put x = old, answered done, number 1 in the order/);
    press('ArrowDown');
    await settled();
    expect(spoken()).toMatch(/^c2: put x = new, answered done, number 2 in the order/);
    press('ArrowUp');
    press('End');
    await settled();
    expect(spoken()).toMatch(/^c1: get x, answered new; requested/);
  });

  it('the History panel has a summary for screen readers', async () => {
    const on = await staleRead();
    show(HistoryPanel);
    await judged(on);
    await settled();
    expect(one('p.sr-only').textContent).toMatch(
      /^Not linearizable\. 4 operations of 2 clients, 0 without an answer\. c1 get x → old fits nowhere/,
    );
  });

  it('the History panel saves the chart as SVG and the history as JSON', SLOW, async () => {
    const on = await staleRead();
    show(HistoryPanel);
    await judged(on);
    await settled();
    for (const [name, item] of [
      ['a.svg', 'Picture as shown (SVG)…'],
      ['a.json', 'History (JSON)…'],
    ] as const) {
      on.bridge.picked = name;
      one('button[aria-label="Save the history"]').dispatchEvent(
        new KeyboardEvent('keydown', { key: 'Enter', bubbles: true }),
      );
      await settled();
      one('[role="menuitem"]', item).click();
      await settled();
    }
    expect(on.bridge.saved('a.svg')).toMatch(/^<svg [^]*>✕ get x → old</);
    expect(on.bridge.saved('a.svg')).toContain('n1 n2 c1 | n3 n4 n5 c2');
    expect(readHistory(on.bridge.saved('a.json'), 'a.json').calls).toHaveLength(4);
  });
});

describe('the History tab', () => {
  it('the History tab closes its toast when a new run starts, and keeps other errors', async () => {
    const on = await staleRead();
    show(LowerPanel);
    await judged(on);
    on.ui.problem({ title: 'The disk is full', detail: '' });
    expect(on.ui.toasts).toHaveLength(2);
    await on.run.switchRun('New run', on.bridge.request('session:new', { nodes: 3, seed: 1 }));
    await settled();
    expect(on.ui.toasts.map(({ title }) => title)).toEqual(['The disk is full']);
  });

  it('the History tab shows a badge and one toast when the history is not linearizable', async () => {
    const on = await staleRead();
    show(LowerPanel);
    await judged(on);
    await settled();
    expect(one('[aria-label="Views"] .alert-dot').title).toBe('The history is not linearizable');
    expect(on.ui.toasts.map(({ title }) => title)).toEqual(['The client history is not linearizable']);
    // A hidden panel requests only the verdict.
    expect(
      on.bridge.requests.filter(({ channel }) => channel === 'history:linearize').map(({ argument }) => argument),
    ).toMatchObject([{ since: null }]);
    on.ui.toasts[0]!.action!.perform();
    await settled();
    expect(one('[role="tab"][aria-selected="true"]').textContent).toContain('History');
    await eventually(field);
    expect(field().getAttribute('aria-rowcount')).toBe('2');
  });
});
