import { expect, test } from 'vitest';
import { ClusterService } from '#session/run/cluster-service.ts';
import { defaultRunStart } from '#session/run/runs.ts';
import type { Branch } from '#cluster/replay/timeline.ts';
import { testService } from '../cluster.ts';

test('an inactive branch counts every chosen slot of its log, not only those with a timeline mark', async () => {
  const { options, clusters, sent } = testService();
  const service = new ClusterService(options);
  await service.begin(defaultRunStart({ protocol: 'multipaxos', nodes: 3, seed: 1 }));
  const { run } = await service.attach();
  clusters[0]!.pass(30_000_000);
  await service.fork({ run, seq: 10 });
  const [left] = sent.findLast(({ channel }) => channel === 'branches')!.message as Branch[];
  expect(left!.chosen).toBeGreaterThan(5);
});

test('a save and a fork count the decisions that the replayer has not reported yet', async () => {
  const { options, clusters, replayers } = testService();
  const service = new ClusterService(options);
  const { run } = await service.begin(defaultRunStart({ nodes: 3, seed: 1 }));
  const chosen = async () => (await service.snapshot()).tree.branches[0]!.chosen;
  replayers[0]!.lagging = true;
  clusters[0]!.pass(20_000_000);
  const saved = await chosen();
  expect(saved).toBeGreaterThan(0);
  clusters[0]!.pass(20_000_000);
  await service.fork({ run, seq: 10 });
  expect(await chosen()).toBeGreaterThan(saved);
});
