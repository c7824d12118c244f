import { expect, it } from 'vitest';
import { createHeader } from '#cluster/setup/run.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { replayTo } from '#cluster/inline/replay.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { breadth } from '#test/support/breadth.ts';

const SECOND = 1_000_000;
const SEEDS = Array.from({ length: breadth(4, 100) }, (_, i) => i + 1);
const WHOLE = [[1, 2, 3, 4, 5]];
const MINORITY = [
  [1, 2, 3],
  [4, 5],
];
const NO_MAJORITY = [[1, 2], [3], [4, 5]];

/** Proposes at n4 while the client's own proposals are open. */
function proposed(seed: number, groups: number[][], priority = true): InlineCluster {
  const cluster = new InlineCluster(createHeader(protocolNamed('paxos'), { nodes: 5, seed }));
  cluster.command({ type: 'partition', groups });
  cluster.runUntil(2 * SECOND);
  cluster.command({ type: 'propose', node: 4, value: 'kiwi', priority });
  return cluster;
}

function winsAfterHealing(cluster: InlineCluster): boolean {
  cluster.runUntil(20 * SECOND);
  cluster.command({ type: 'partition', groups: WHOLE });
  cluster.runUntil(45 * SECOND);
  return JSON.stringify(cluster.stored(1)).includes('kiwi');
}

it.each([[WHOLE], [MINORITY], [NO_MAJORITY]])('a value with priority never loses to the client: %j', (groups) => {
  expect(SEEDS.filter((seed) => !winsAfterHealing(proposed(seed, groups)))).toEqual([]);
});

it('a value without priority can lose to the client', () => {
  expect(winsAfterHealing(proposed(1, MINORITY, false))).toBe(false);
});

it('the client rests while no island has a majority', () => {
  const cluster = proposed(1, NO_MAJORITY);
  cluster.runUntil(40 * SECOND);
  expect(cluster.scheduler.nodeList.map(({ asked }) => [...asked.keys()])).toEqual([[1], [], [], [2], []]);
});

it.each(['minority', 'cut', 'crash'])('the majority keeps choosing while the value is stuck: %s', (cause) => {
  const cluster = proposed(1, cause === 'minority' ? MINORITY : WHOLE);
  if (cause === 'cut') cluster.command({ type: 'cut', links: [1, 2, 3, 5].map((to) => ({ from: 4, to })) });
  if (cause === 'crash') cluster.command({ type: 'crash', node: 4, point: 'now' });
  cluster.runUntil(40 * SECOND);
  expect(cluster.scheduler.slotNext).toBeGreaterThan(4);
});

it('a run with priority resumes from a checkpoint, and replays, to the same digest', () => {
  const cluster = proposed(1, MINORITY);
  const resumed = InlineCluster.resume(cluster.run(), cluster.checkpoint());
  for (const one of [cluster, resumed]) winsAfterHealing(one);
  const { header, journal } = cluster.run();
  const replayed = new InlineCluster(header);
  Array.from(replayTo(replayed, journal, { at: cluster.now, seq: cluster.scheduler.log.seq }));
  expect([resumed.digest, replayed.digest]).toEqual([cluster.digest, cluster.digest]);
});
