/** A cluster can start late, so that the window is drawn first. */
import { once } from 'node:events';
import { join } from 'node:path';
import type { MessagePort, Worker } from 'node:worker_threads';
import { expect, onTestFinished, test } from 'vitest';
import { outDir } from '#build/setup/paths.mjs';
import { ReplayerClient } from '#cluster/replayer/replayer-client.ts';
import { spawnReplayer } from '#cluster/threads/spawn.ts';
import { SLOW } from '#test/support/tiers.ts';
import { workerPath } from '#util/system/worker-path.ts';
import { createHeader } from '#cluster/setup/run.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { startCluster } from '#test/support/threads/thread-cluster.ts';

const header = createHeader(protocolNamed('paxos'), { nodes: 3, seed: 1 });

test('requests made before a late start are carried out afterwards', async () => {
  let start: () => void = () => {};
  const { cluster, problems } = await startCluster(header, { after: new Promise((resolve) => (start = resolve)) });
  const late = cluster.runUntil(2_000_000);
  const { cluster: usual } = await startCluster(header);
  const status = await usual.runUntil(2_000_000);
  expect(await Promise.race([late, 'waiting'])).toBe('waiting');
  start();
  expect(await late).toEqual(status);
  expect(problems).toEqual([]);
});

test('a cluster closed before its late start rejects all requests', async () => {
  let start: () => void = () => {};
  const { cluster } = await startCluster(header, { after: new Promise((resolve) => (start = resolve)) });
  const asked = cluster.status();
  await Promise.all([expect(asked).rejects.toThrow('the cluster was closed'), cluster.close()]);
  start();
  await expect(cluster.status()).rejects.toThrow('the cluster was closed');
});

test('a node whose thread dies before a late start fails the cluster, and is named', SLOW, async () => {
  const threads: Worker[] = [];
  const note = (worker: Worker) => threads.push(worker);
  process.on('worker', note);
  onTestFinished(() => void process.off('worker', note));
  let start: () => void = () => {};
  const { cluster } = await startCluster(header, { after: new Promise((resolve) => (start = resolve)) });
  await expect.poll(() => threads.length).toBeGreaterThan(1);
  await threads[1]!.terminate();
  start();
  await expect(cluster.status()).rejects.toThrow('the thread of n1 ended by itself');
});

test('a replayer starts late although the cluster that it was to follow has ended', SLOW, async () => {
  let start: () => void = () => {};
  const replayer = ReplayerClient.start({
    spawn: () => spawnReplayer(workerPath(join(outDir, 'main'), 'replayer')),
    after: new Promise((resolve) => (start = resolve)),
  });
  onTestFinished(() => replayer.close());
  const port = replayer.port() as MessagePort;
  port.close();
  await once(port, 'close');
  // The other end learns of it in a later turn of the event loop.
  await new Promise((resume) => setTimeout(resume, 20));
  const loaded = replayer.load({ header, journal: [] }, { at: 0, seq: 0 }, { run: 1 });
  start();
  expect(await loaded).toMatchObject({ divergence: null });
});
