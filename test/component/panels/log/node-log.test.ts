import { afterEach, describe, expect, it } from 'vitest';
import { effectScope, shallowRef } from 'vue';
import LineList from '#renderer/panels/log/LineList.vue';
import LogPanel from '#renderer/panels/log/LogPanel.vue';
import { useLineWindow } from '#renderer/panels/log/use-line-window.ts';
import NodePanel from '#renderer/panels/side/NodePanel.vue';
import SidePanel from '#renderer/panels/side/SidePanel.vue';
import { useFuture } from '#renderer/stores/time/future.ts';
import { runOf } from '#test/support/scenarios.ts';
import { SLOW } from '#test/support/tiers.ts';
import { logLines, unfoldLine } from '../../support/unfold-story.ts';
import { begin } from '../../support/laws.ts';
import { clear, flushThrottled, one, pick, play, scene, settled, show } from '../../support/mounting.ts';

const SECOND = 1_000_000;
const propose = (at: string, node: number, value: string, slot = 1) => ({ at, type: 'propose', node, value, slot });
const all = (selector: string) => [...document.querySelectorAll<HTMLElement>(selector)];
const lines = (where = 'li') =>
  all(`${where} > .line .summary`).map((line) =>
    [...line.querySelectorAll('.who, .role, .text')]
      .map(({ textContent }) => textContent.trim())
      .join(' ')
      .trim(),
  );
const states = () => all('.roles > *').map(({ textContent }) => textContent);

async function played(commands: object[], seconds: number, node: number, more = {}) {
  const on = await scene();
  const fields = { protocol: 'paxos', nodes: 5, seed: 1, network: { latency: '200 ms' }, commands, ...more };
  await begin(on, runOf(JSON.stringify({ synod: 1, title: 'Log', ...fields })).header, seconds * SECOND);
  on.selection.selectNode(node);
  return on;
}

afterEach(clear);

describe('a node’s log', () => {
  it('an uncontested decision takes three lines at an acceptor, and five at its proposer', async () => {
    const on = await played([propose('1 s', 1, 'red')], 5, 4);
    show(NodePanel);
    await settled();
    expect(logLines().slice(1)).toEqual(['acceptor promises 1.1', 'acceptor accepts red', 'learner learns red']);
    expect(one('.live-log h3').textContent).toBe('Instance 1');
    expect(states()).toEqual([
      ...['Proposer', 'idle'],
      ...['Acceptor', 'promised 1.1, accepted "red" in 1.1 (instance 1)'],
      ...['Learner', 'knows instance 1'],
    ]);
    on.selection.selectNode(1);
    await settled();
    expect(logLines().slice(1)).toEqual([
      'proposer wants red, prepares 1.1',
      'acceptor promises 1.1',
      'proposer asks to accept red',
      'acceptor accepts red',
      'learner learns red',
    ]);
  });

  it('a proposer in a minority says whose promises it had, and where its messages were lost', SLOW, async () => {
    const split = { at: '1 s', type: 'partition', groups: [[1, 2], [3, 4, 5]] }; // prettier-ignore
    const on = await played([split, propose('2 s', 1, 'red')], 3, 1);
    show(NodePanel);
    await settled();
    expect(logLines().slice(1)).toEqual([
      'n1 and n2 cut off',
      'proposer wants red, prepares 1.1. Lost at the cut: to n3, n4 and n5',
      'acceptor promises 1.1',
      'proposer has promises for 1.1 from itself and n2',
    ]);
    await play(on, 4 * SECOND);
    await flushThrottled();
    expect(logLines()[2]).toMatch(/^proposer prepares 2.1, its 2nd try/);
    expect(await unfoldLine('2nd try')).toContain(
      'has promises for 1.1 from only itself and n2; times out; prepares 2.1',
    );
  });

  it('a slow disk does not split a step, and a crash after the save leaves only the save', SLOW, async () => {
    const slow = { at: '0.5 s', type: 'fault', node: 2, fault: 'slow-disk', settings: { sync: '300 ms' } };
    const crash = { at: '1.1 s', type: 'crash', node: 3, point: 'after-save' };
    await played([slow, propose('1 s', 1, 'red'), crash], 1.55, 2);
    show(LogPanel);
    await settled();
    expect(lines().filter((line) => /^n[23] (acc|cra)/.test(line))).toEqual([
      'n3 acceptor saves its promise of 1.1 (instance 1)',
      'n3 crashed (after save)',
      'n2 acceptor promises 1.1 to n1 (instance 1) Began 300 ms earlier, and waited for its disk',
    ]);
  });

  it(
    'a click on a line goes to its moment and unfolds its events, and a question hides the later lines',
    SLOW,
    async () => {
      const on = await played([propose('1 s', 1, 'red')], 5, 4);
      show(NodePanel);
      await settled();
      all('.summary')[1]!.click();
      await settled();
      expect(on.run.past?.at).toBe(1_200_000);
      expect(all('.events .sentence').map(({ textContent }) => textContent.split(':')[0])).toEqual([
        "n4 got n1's prepare",
        'n4 saved promised 1.1, accepted nothing (instance 1)',
        'n4 → n1 promise',
      ]);
      expect([logLines('.edge'), logLines('.ahead').length]).toEqual([['acceptor promises 1.1'], 2]);
      expect(states()[3]).toBe('promised 1.1, accepted nothing (instance 1)');
      useFuture().askWhile(() => true);
      await settled();
      expect(logLines('.ahead')).toEqual([]);
    },
  );

  it('the log stops following when the user scrolls up, and follows again on a click', SLOW, async () => {
    const on = await scene({ us: 150 * SECOND });
    on.selection.selectNode(2);
    show(NodePanel);
    await settled();
    const [first, list] = [all('time')[0]!.textContent, one('.scroller')];
    Object.defineProperty(list, 'scrollHeight', { configurable: true, value: 9999 });
    list.dispatchEvent(new WheelEvent('wheel', { deltaY: -50 }));
    await play(on, 20 * SECOND);
    expect([all('time')[0]!.textContent, one('.pill').textContent]).toEqual([first, expect.stringMatching(/\d+ new/)]);
    one('.pill').click();
    await settled();
    expect(all('time')[0]!.textContent).not.toBe(first);
    expect(all('.pill')).toEqual([]);
  });

  it('the log keeps following when its lines wrap anew, and stops when the user drags the scroll bar', () => {
    const sizes = { clientHeight: 200, scrollHeight: 1000 };
    const list = document.createElement('div');
    for (const name in sizes) Object.defineProperty(list, name, { get: () => sizes[name] });
    const scope = effectScope();
    const view = scope.run(() =>
      useLineWindow(
        shallowRef(list),
        shallowRef([{ seq: 0 }]),
        () => Infinity,
        () => false,
      ),
    );
    sizes.scrollHeight = 2000;
    view.onScroll();
    expect([view.isFollowing.value, list.scrollTop]).toEqual([true, 2000]);
    list.scrollTop = 1500;
    view.onScroll();
    expect(view.isFollowing.value).toBe(false);
    scope.stop();
  });

  it('acts that share a period keep their own moments and values, and a crashed node has lost its memory', async () => {
    const commands = [
      { at: '1 s', type: 'network', settings: { loss: '5 %' } },
      { at: '1.5 s', type: 'crash', node: 2 },
      { at: '2 s', type: 'link', from: 1, to: 2, settings: { latency: '3 s', duplication: '10 %' } },
    ];
    await played(commands, 3, 2);
    show(NodePanel);
    await settled();
    expect(logLines().slice(1)).toEqual([
      'The network now has loss 5 % and latency 200 ms',
      'n2 crashed',
      'The link n1 → n2 now has loss 5 %, latency 3 s and duplication 10 %',
    ]);
    expect(states().slice(0, 2)).toEqual(['Memory', 'lost; only its disk remains']);
  });

  it('a fast run draws only the lines in sight, and the earlier ones return when it slows down', () => {
    const list = Object.defineProperty(document.createElement('div'), 'clientHeight', { value: 230 });
    const log = shallowRef(Array.from({ length: 200 }, (_, seq) => ({ seq })));
    const isFast = shallowRef(true);
    const scope = effectScope();
    const { shown } = scope.run(() =>
      useLineWindow(
        shallowRef(list),
        log,
        () => Infinity,
        () => isFast.value,
      ),
    );
    expect([shown.value.length, shown.value.at(-1).seq]).toEqual([11, 199]);
    isFast.value = false;
    expect([shown.value.length, shown.value.at(-1).seq]).toEqual([50, 199]);
    scope.stop();
  });

  it('heartbeats have no line, and Events can list them', SLOW, async () => {
    await played([], 12, 2, { protocol: 'raft', clients: 0 });
    show(NodePanel);
    show(LineList, { label: 'Events', gossip: true });
    await settled();
    expect(logLines().join()).not.toContain('heartbeat');
    expect(lines().at(-1)).toMatch(/gossip: \d+ (heartbeat|alive)/);
  });

  it('the log takes the place of the story, and one button leads back', SLOW, async () => {
    const on = await played([], 1, 2);
    on.ui.sideOpen = true;
    on.ui.tab = 'node';
    show(SidePanel);
    await settled();
    expect([all('[aria-label="Log of n2"]').length, all('[aria-label="Panels"]').length]).toEqual([1, 0]);
    one('[data-back]').click();
    await settled();
    expect([all('[aria-label="Log of n2"]').length, all('[aria-label="Panels"]').length]).toEqual([0, 1]);
  });
});

it('Events has the lines of all nodes, and filters them by node and by text', SLOW, async () => {
  const on = await played([propose('1 s', 1, 'red'), { at: '3 s', type: 'crash', node: 5 }], 5, 1);
  show(LogPanel);
  await settled();
  expect(lines().filter((line) => line.includes('is chosen'))).toHaveLength(5);
  await pick('[data-filter="nodes"]', 'n4');
  expect(lines().map((line) => line.split(' ', 2).join(' '))).toEqual([
    ...['n4 ', 'n4 acceptor', 'n4 acceptor', 'n4 learner'],
    'n5 crashed',
  ]);
  const field = one<HTMLInputElement>('.search input');
  field.value = 'Acceptor promises';
  field.dispatchEvent(new Event('input'));
  await settled();
  one('button[aria-label^="Copy the lines"]').click();
  await settled();
  expect(on.bridge.copied).toEqual({ text: '0:01.200\tn4 acceptor promises 1.1 to n1 (instance 1)' });
});

it('a new run starts without a selected node, its log, or a filter of Events', async () => {
  const on = await played([], 1, 2);
  on.ui.tab = 'node';
  show(SidePanel);
  show(LogPanel);
  await pick('[data-filter="nodes"]', 'n4');
  await on.run.newRun({ protocol: 'paxos', nodes: 5, seed: 2 });
  await settled();
  expect([on.selection.node, on.ui.tab, one('[data-filter="nodes"]').textContent]).toEqual([
    null,
    'story',
    'All nodes',
  ]);
});
