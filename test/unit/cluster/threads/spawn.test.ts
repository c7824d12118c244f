import { once } from 'node:events';
import { getPriority } from 'node:os';
import { expect, it } from 'vitest';
import { spawnThread } from '#cluster/threads/spawn.ts';

const PRIORITY_WORKER = `
  const { parentPort } = require('node:worker_threads');
  parentPort.once('message', () => parentPort.postMessage(require('node:os').getPriority()));
`;

async function priorityOf(lowPriority?: boolean): Promise<number> {
  const worker = spawnThread(PRIORITY_WORKER, { eval: true }, lowPriority);
  worker.postMessage(null);
  const [priority] = await once(worker, 'message');
  await worker.terminate();
  return priority;
}

it('spawnThread keeps the default priority when there is no window', async () => {
  expect(await priorityOf()).toBe(getPriority());
});

it('on Linux, spawnThread lowers the priority of a yielding thread but not of its parent', async () => {
  const own = getPriority();
  expect(await priorityOf(true)).toBe(process.platform === 'linux' ? Math.min(19, own + 10) : own);
  expect(getPriority()).toBe(own);
});
