/** A node's thread, its storage, its mailbox and its watchdog, all in the test's thread. */
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { MessageChannel, receiveMessageOnPort } from 'node:worker_threads';
import { ClassicLevel } from 'classic-level';
import { afterEach, expect, it, onTestFinished, vi } from 'vitest';
import { LevelStorage } from '#cluster/threads/storage/level.ts';
import { NodeMailbox, RouterMailbox } from '#cluster/threads/mailbox.ts';
import type { NodeLink } from '#cluster/threads/node-link.ts';
import { serveNode } from '#cluster/threads/node-server.ts';
import { NodeWatchdog } from '#cluster/threads/watchdog.ts';
import { puppet } from '#test/support/puppet.ts';
import { batch } from '#test/support/runner.ts';
import { setupOf } from '#test/support/setup.ts';
import { Bell } from '#cluster/threads/bell.ts';

afterEach(() => void vi.restoreAllMocks());

it('a node hands over a batch’s output only after its saves are synced', async () => {
  const { port1: router, port2: port } = new MessageChannel();
  onTestFinished(() => router.close());
  const syncs: (() => void)[] = [];
  const open = async () => ({ load: async () => [], commit: () => new Promise<void>((synced) => syncs.push(synced)) });
  const setup = setupOf(1, [1, 2], { limit: 0 }, 1);
  await serveNode({ run: { protocol: 'puppet' }, setup, disk: 'new', directory: '', port }, () => puppet, {
    open,
    restore: open,
  });
  const next = () => receiveMessageOnPort(router)?.message.type;
  expect(next()).toBe('ready');

  router.postMessage(
    batch(0, 1, [
      { at: 0, start: true },
      {
        at: 0,
        ask: [
          ['save', 'vote', 1],
          ['send', 2, []],
        ],
      },
    ]).buffer,
  );
  await once(port, 'message');
  await setImmediate();
  expect([syncs.length, next()]).toEqual([1, undefined]);
  syncs[0]!();
  await setImmediate();
  expect(next()).toBe('output');
});

it('a commit resolves only after LevelDB has synced it', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'synod-sync-'));
  const storage = await LevelStorage.open(folder, 'new');
  onTestFinished(() => storage.close().then(() => rmSync(folder, { recursive: true })));
  const order: unknown[] = [];
  const write = async (_: unknown, options: unknown) => void order.push(await setImmediate(options));
  vi.spyOn(ClassicLevel.prototype, 'batch').mockImplementationOnce(write as never);
  await storage.commit([{ writes: [['vote', '1']], lies: false }]);
  expect(order).toEqual([{ sync: true }]);
});

function mailboxes() {
  const router = new RouterMailbox(new Bell().memory);
  return { router, node: new NodeMailbox(router.data) };
}

/** The other thread changes its mind between this thread's look at a cell and its write. Both cells wait with a 1. */
const readsStaleCell = () => vi.spyOn(Atomics, 'load').mockReturnValueOnce(1 as never);

it('a batch goes by port if the node leaves while the router writes it', () => {
  const { router, node } = mailboxes();
  expect(node.park(0)).toBeNull();
  readsStaleCell();
  expect(router.give(Uint8Array.of(1))).toBe(false);
});

it('a batch that follows an output at once reaches the node through the mailbox', () => {
  const { router, node } = mailboxes();
  node.expectBatch();
  expect(router.give(Uint8Array.of(7))).toBe(true);
  expect([...node.park(0)!]).toEqual([7]);
});

it('a node does not wait at the mailbox while a message lies at its port', () => {
  const { router, node } = mailboxes();
  const wait = vi.spyOn(Atomics, 'wait');
  node.expectBatch();
  router.sendAway();
  expect([router.give(Uint8Array.of(7)), node.park(1)]).toEqual([false, null]);
  expect(wait).toHaveLastReturnedWith('not-equal');
});

it('an output goes by port if the router leaves while the node writes it', () => {
  const { router, node } = mailboxes();
  const output = { node: 1, bytes: Uint8Array.of(1), nextDue: 0, blockedUntil: 0, busy: false, view: null };
  router.awaitOutput();
  expect([node.deliver(output), router.leave(), router.take(1)]).toEqual([true, false, output]);
  router.awaitOutput();
  expect(router.leave()).toBe(true);
  readsStaleCell();
  expect(node.deliver(output)).toBe(false);
});

it('the watchdog ends a node after 20 seconds for one batch, and neither sooner nor after the batch', async () => {
  let now = 0;
  const watchdog = new NodeWatchdog();
  const interval = vi.spyOn(globalThis, 'setInterval').mockReturnValueOnce({ unref() {} } as never);
  const ended: string[] = [];
  const linkOf = (name: string) => ({ node: 1, end: () => ended.push(name) }) as unknown as NodeLink;
  await watchdog.within(linkOf('prompt'), 'finish a step', Promise.resolve());
  void watchdog.within(linkOf('hung'), 'finish a step', new Promise(() => {}));
  const endedAt = (ms: number) => {
    for (; now + 1000 <= ms; now += 1000) interval.mock.calls[0]![0]();
    return [...ended];
  };
  expect([endedAt(19_999), endedAt(20_000)]).toEqual([[], ['hung']]);
});
