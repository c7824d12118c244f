import { EventEmitter, once } from 'node:events';
import { Worker, type WorkerOptions } from 'node:worker_threads';
import { expect, it, onTestFinished, vi } from 'vitest';
import { SpareThreads } from '#cluster/threads/spares.ts';
import { eventually } from '#test/support/eventually.ts';
import { SystemFailure } from '#util/system-failure.ts';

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

/** A pool of stand-ins for threads, under fake timers. */
function fakePool(after?: Promise<void>) {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const spares = new SpareThreads();
  const alive = new Set<{ kind: string; isHeld: boolean }>();
  const system = { hasThreads: true };
  const take = (kind: string) =>
    spares.take(kind, {}, () => {
      if (!system.hasThreads) throw new SystemFailure({ reason: 'no thread can start', remedy: '' });
      const thread = Object.assign(new EventEmitter(), {
        kind,
        isHeld: true,
        ref: () => (thread.isHeld = true),
        unref: () => (thread.isHeld = false),
        terminate: async () => alive.delete(thread) && thread.emit('exit'),
      });
      alive.add(thread);
      return thread as unknown as Worker;
    });
  spares.keep(after);
  /** Waits, and returns the kinds of the threads that do not keep the process alive. */
  const idleKinds = async () => {
    await vi.advanceTimersByTimeAsync(10_000);
    return [...alive].flatMap(({ kind, isHeld }) => (isHeld ? [] : kind));
  };
  return { take, system, idleKinds };
}

it('no spare starts before the window has settled', async () => {
  let settle = (): void => {};
  const { take, idleKinds } = fakePool(new Promise((resolve) => (settle = resolve)));
  take('node');
  expect(await idleKinds()).toEqual([]);
  settle();
  expect(await idleKinds()).toEqual(['node']);
});

it('spares are limited in number, and follow a cluster that shrinks', async () => {
  const { take, idleKinds } = fakePool();
  const nodes = Array.from({ length: 15 }, () => take('node'));
  take('router');
  expect(await idleKinds()).toEqual(['router', ...Array(12).fill('node')]);
  for (const node of nodes.slice(2)) await node.terminate();
  expect(await idleKinds()).toEqual(['router', 'node', 'node']);
});

it('a spare that cannot start is no failure, and a thread that is needed is', async () => {
  const { take, system, idleKinds } = fakePool();
  take('node');
  system.hasThreads = false;
  expect(await idleKinds()).toEqual([]);
  expect(() => take('node')).toThrow(SystemFailure);
});
