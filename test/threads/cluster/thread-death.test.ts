import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ClassicLevel } from 'classic-level';
import { describe, expect, it } from 'vitest';
import type { Action } from '#test/support/puppet.ts';
import { puppetHeader, puppetScript } from '#test/support/puppet.ts';
import { startCluster } from '#test/support/threads/thread-cluster.ts';
import { watch } from '#test/support/threads/watcher.ts';
import { puppetWorkers, testEntry } from '#test/support/threads/workers.ts';
import type { ThreadCluster } from '#cluster/threads/thread-cluster.ts';
import { SLOW } from '#test/support/tiers.ts';
import { SystemFailure } from '#util/system-failure.ts';

const MS = 1000;

async function deaths(cluster: ThreadCluster) {
  const { journal } = await cluster.run();
  return journal.map(({ command }) => command).filter((command) => command.type === 'died');
}

describe('a node thread that dies', () => {
  it.each<[string, Action, RegExp]>([
    ['runs out of memory', ['allocate'], /the thread of n2 ran out of memory/],
    ['ends its thread', ['exit', 3], /code 3/],
  ])('a node that %s fails the run with the reason', SLOW, async (_, action, reason) => {
    const { cluster } = await startCluster(puppetHeader(3), { workers: puppetWorkers, nodeHeapMb: 32 });
    await cluster.command({ type: 'propose', node: 2, value: puppetScript(action) });
    await expect(cluster.runUntil(20 * MS)).rejects.toThrow(reason);
    await expect(cluster.status()).rejects.toThrow(SystemFailure);
  });

  it('a node whose protocol throws is down with the exception, and no death is journaled', SLOW, async () => {
    const { cluster } = await startCluster(puppetHeader(2), { workers: puppetWorkers, observe: true });
    const watcher = await watch(cluster, puppetHeader(2));
    await cluster.command({
      type: 'propose',
      node: 1,
      value: puppetScript(['timer', 'later', 5 * MS, [['throw', 'on purpose']]]),
    });
    await cluster.runUntil(20 * MS);
    const world = await watcher.world();
    expect(world.nodes.get(1)).toMatchObject({ up: false, error: 'TypeError: on purpose' });
    expect(world.nodes.get(2)!.up).toBe(true);
    expect(watcher.events.find((event) => event.type === 'crash')).toMatchObject({ at: 5 * MS, node: 1, point: 'now' });
    expect(await deaths(cluster)).toEqual([]);
  });

  it('a node that dies while the run is idle is noticed', SLOW, async () => {
    const { cluster } = await startCluster(puppetHeader(2), { workers: puppetWorkers });
    const failed = new Promise<Error>((resolve) => (cluster.onFailure = resolve));
    await cluster.command({ type: 'propose', node: 1, value: puppetScript(['exitLater']) });
    await Promise.allSettled([cluster.runUntil(10 * MS)]);
    expect((await failed).message).toMatch(/the thread of n1 ended by itself, with code 4/);
  });
});

describe('a disk that cannot be opened', () => {
  async function crashed() {
    const { cluster, directory } = await startCluster(puppetHeader(3), { workers: puppetWorkers });
    await cluster.command({ type: 'propose', node: 2, value: puppetScript(['save', 'k', 1]) });
    await cluster.runUntil(10 * MS);
    await cluster.command({ type: 'crash', node: 2, point: 'now' });
    return { restart: () => cluster.command({ type: 'restart', node: 2, disk: 'kept' }), disk: join(directory, 'n2') };
  }

  it('a file in place of the disk fails the run', SLOW, async () => {
    const { restart, disk } = await crashed();
    rmSync(disk, { recursive: true });
    writeFileSync(disk, 'no folder');
    await expect(restart()).rejects.toThrow(/files cannot be kept in .*not a folder/);
  });

  it('a locked disk fails the run', SLOW, async () => {
    const { restart, disk } = await crashed();
    const other = new ClassicLevel(disk);
    await other.open();
    await expect(restart().finally(() => other.close())).rejects.toThrow(/files cannot be kept in .*lock/i);
  });

  it('a damaged disk fails the run', async () => {
    const { restart, disk } = await crashed();
    const damaged = new ClassicLevel(disk);
    await damaged.put('k', 'no JSON');
    await damaged.close();
    await expect(restart()).rejects.toThrow(/files cannot be kept in .*JSON/);
  });

  it('a disk that has vanished fails the run, and does not pass for an empty one', SLOW, async () => {
    const { restart, disk } = await crashed();
    rmSync(disk, { recursive: true });
    await expect(restart()).rejects.toThrow(/files cannot be kept in .*does not exist/);
  });
});

describe('a router thread that dies', () => {
  it('pending and later requests are rejected, and the failure is reported once', async () => {
    const workers = { ...puppetWorkers, router: testEntry('broken-router') };
    const { cluster, problems } = await startCluster(puppetHeader(2), { workers });
    let lost = 0;
    cluster.onLost = () => lost++;
    await expect(cluster.status()).rejects.toThrow('the router is broken on purpose');
    await expect(cluster.status()).rejects.toThrow('the router is broken on purpose');
    await expect(cluster.inspect(1)).rejects.toThrow('the router is broken on purpose');
    expect(problems).toEqual([
      { title: 'The run has stopped', detail: expect.stringContaining('the router is broken on purpose') },
    ]);
    cluster.acknowledge(1);
    await cluster.close();
    expect(problems).toHaveLength(1);
    expect(lost).toBe(1);
  });
});
