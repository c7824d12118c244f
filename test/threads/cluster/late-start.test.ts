/** A cluster can start late, so that the window is drawn first. */
import { expect, test } from 'vitest';
import { createHeader } from '#cluster/setup/run.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { startCluster } from '#test/support/thread-cluster.ts';

const header = createHeader(protocolNamed('paxos'), { nodes: 3, seed: 1 });

test('requests made before a late start are carried out afterwards', async () => {
  let start: () => void = () => {};
  const { cluster, problems } = await startCluster(header, { after: new Promise((resolve) => (start = resolve)) });
  const late = cluster.runUntil(2_000_000);
  start();
  const { cluster: usual } = await startCluster(header);
  expect(await late).toEqual(await usual.runUntil(2_000_000));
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
