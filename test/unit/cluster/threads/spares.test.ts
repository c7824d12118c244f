import { once } from 'node:events';
import { Worker, type WorkerOptions } from 'node:worker_threads';
import { expect, it, onTestFinished } from 'vitest';
import { SpareThreads } from '#cluster/threads/spares.ts';
import { eventually } from '#test/support/eventually.ts';

const ECHO = `const { parentPort } = require('node:worker_threads');
parentPort.on('message', (data) => parentPort.postMessage(data));`;

it('the spare thread pool passes on worker data, keeps kinds apart and ends only unused spares', async () => {
  const started: Worker[] = [];
  const start = (options: WorkerOptions) => started[started.push(new Worker(ECHO, { ...options, eval: true })) - 1]!;
  const spares = new SpareThreads();
  onTestFinished(async () => void (await Promise.all([spares.release(), ...started.map((one) => one.terminate())])));
  spares.keep();
  spares.take('router', {}, start);
  spares.take('node', {}, start);
  await eventually(() => expect(started).toHaveLength(4));

  const node = spares.take('node', { workerData: { node: 2 } }, start);
  const echo = once(node, 'message');
  await spares.release();
  expect(node).toBe(started[3]);
  expect(await echo).toEqual([{ node: 2 }]);
  expect(started.map(({ threadId }) => threadId !== -1)).toEqual([true, true, false, true]);
});
