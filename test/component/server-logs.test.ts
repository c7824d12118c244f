import { afterEach, expect, it } from 'vitest';
import { placeLogs } from '../../renderer/panels/slots/logs-placement.ts';
import ServerLogs from '../../renderer/panels/slots/ServerLogs.vue';
import { PLAIN_WRITES } from '../../src/contract/index.ts';
import { fitLabel } from '../../src/view/stage/logs/labels.ts';
import { clear, one, play, scene, settled, show, flushThrottled } from './mounting.ts';

const SECOND = 1_000_000;
const place = { side: 'below', width: 1080, height: 235, rowHeight: 32, legendLines: 1 };
const cellsOf = (node: number): Element[] => [...document.querySelectorAll(`[data-log-cell^="${node}:"]`)];
const commandsOf = (node: number): string[] =>
  cellsOf(node).map((cell) =>
    [...cell.querySelectorAll('text')]
      .slice(1)
      .map((text) => text.textContent)
      .join(' '),
  );

afterEach(clear);

it.each(['raft', 'zab', 'multipaxos'])(
  'the logs of %s show plain writes, and transactions after one click',
  async (protocol) => {
    const on = await scene({ protocol, seed: 3, config: { load: PLAIN_WRITES }, us: 30 * SECOND });
    show(ServerLogs, { place });
    await settled();
    const commands = commandsOf(1).filter((text) => text !== 'no-op');
    expect(commands).toContain('x = 1');
    for (const text of commands) expect(text).toMatch(/^[xyz] = \d+$/);
    expect(document.querySelectorAll('[data-log-match]')).toHaveLength(protocol === 'multipaxos' ? 0 : 4);
    expect(document.querySelectorAll('[data-log-next]')).toHaveLength(protocol === 'raft' ? 4 : 0);
    one('button', 'Transactions').click();
    await play(on, 25 * SECOND);
    await flushThrottled();
    expect(commandsOf(1)).toContain('begin');
  },
);

it('the plain workload never repeats a value, even after a client restarts', async () => {
  const on = await scene({ protocol: 'raft', seed: 3, config: { load: PLAIN_WRITES }, us: 30 * SECOND });
  await on.run.command({ type: 'crash', node: 16 });
  await on.run.command({ type: 'restart', node: 16 });
  await play(on, 30 * SECOND);
  const values = [...on.run.world!.operations.values()].map(({ operation }) => JSON.parse(operation).value);
  expect(values).toContain('1.2');
  expect(new Set(values).size).toBe(values.length);
});

it('the logs show markup as text, and follow a seek into the past', async () => {
  const on = await scene({ protocol: 'raft', seed: 3, config: { load: { sessions: 0 } }, us: 10 * SECOND });
  show(ServerLogs, { place });
  const before = on.run.world!.seq;
  const operation = { type: 'put', key: 'x', value: '<b>&' };
  await on.run.command({ type: 'request', node: 16, request: { type: 'operate', operation } });
  await play(on, 10 * SECOND);
  await flushThrottled();
  expect(commandsOf(2)[1]).toContain('<b>&');
  on.history.seek(before);
  await flushThrottled();
  expect(commandsOf(2)).toEqual(['no-op']);
});

it('the logs show all of figure 7 of the Raft paper in the smallest window', async () => {
  const on = await scene();
  await on.run.switchRun('Open', on.bridge.request('library:open', { name: 'figure-7' }));
  await play(on, 1);
  show(ServerLogs, { place: placeLogs({ width: 940, height: 338 }, 7, true) });
  await flushThrottled();
  const terms = [1, 2, 3, 4, 5, 6, 7].map((node) =>
    cellsOf(node)
      .map((cell) => cell.querySelector('text')!.textContent)
      .join(''),
  );
  expect(terms).toEqual(['1114455666', '111445566', '1114', '11144556666', '111445566677', '1114444', '11122233333']);
});

it('a long command is wrapped before it is truncated', () => {
  expect(fitLabel('x1: nothing → c1-12', 90, 25, 13).lines.join(' ')).toBe('x1: nothing → c1-12');
  expect(fitLabel('w'.repeat(99), 90, 25, 13).lines).toEqual(['wwwwwwww…']);
});

it.each([
  ['the default window', 1080, 776, true],
  ['a lesson at 1366 × 768', 1014, 626, true],
  ['a presentation at 16:10', 1130, 630, false],
  ['a presentation at 4:3', 1130, 770, false],
])('the logs are placed beside the cluster in %s', (_, width, height, hasHeader) => {
  for (const servers of [3, 5, 7]) expect(placeLogs({ width, height }, servers, hasHeader)!.side).toBe('right');
});

it.each([
  ['the default window', 1080, 758],
  ['a presentation', 1130, 541],
  ['the smallest window', 940, 338],
])('1 to 15 logs fit in %s', (_, width, height) => {
  for (let servers = 1; servers <= 15; servers++) {
    const logs = placeLogs({ width, height }, servers, true)!;
    expect(logs.height).toBeLessThanOrEqual(logs.side === 'right' ? height : height - 200);
    expect(logs.width).toBeLessThanOrEqual(logs.side === 'right' ? width - 640 : width);
  }
});
