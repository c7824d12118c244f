import { expect, it } from 'vitest';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { answerAt } from '#test/support/futures.ts';
import { runOf } from '#test/support/scenarios.ts';

it('values that were proposed in a paused run are among its futures', () => {
  const cluster = new InlineCluster(runOf('{ synod: 1, title: T, protocol: paxos, nodes: 3 }').header);
  cluster.runUntil(1_000_000);
  cluster.command({ type: 'propose', node: 1, value: 'plum', slot: 1 });
  const end = cluster.command({ type: 'propose', node: 3, value: 'kiwi', slot: 1 });
  const { outcomes } = answerAt({ ...cluster.run(), end, settled: true }, 1);
  expect(outcomes.flatMap(({ free, value }) => (free ? [] : value)).sort()).toEqual(['kiwi', 'plum']);
});
