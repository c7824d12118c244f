import { expect, test } from 'vitest';
import { ClusterService } from '../../../electron/main/cluster-service.ts';
import { usualRun } from '../../../electron/main/runs.ts';
import type { Branch } from '../../../src/contract/index.ts';
import { testService } from './cluster.ts';

test('a branch that was left counts every slot of its log, not only those with a mark', async () => {
  const { options, clusters, sent } = testService();
  const service = new ClusterService(options);
  await service.begin(usualRun({ protocol: 'multipaxos', nodes: 3, seed: 1 }));
  const { run } = await service.attach();
  clusters[0]!.pass(30_000_000);
  await service.fork({ run, seq: 10 });
  const [left] = sent.findLast(({ channel }) => channel === 'branches')!.message as Branch[];
  expect(left!.chosen).toBeGreaterThan(5);
});
