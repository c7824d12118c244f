/** Checks that the library's experiments match their sources (Raft paper, section 9.3; thesis, section 9.4). */
import { expect, test } from 'vitest';
import { ComparedCluster } from '#features/experiments/compare/run/cluster.ts';
import { failoversOf, pointsOf } from '../bench/failovers.ts';
import { SLOW, slowUnless } from '../support/tiers.ts';

const points = pointsOf('figure-16');

for (const { label, header } of points) {
  test(
    `${label}: the crash hits the only leader, at any phase, and leaves four different logs`,
    slowUnless(label === '150–300 ms'),
    () => {
      const phases = Array.from({ length: 16 }, (_, seed) => {
        const one = new ComparedCluster({ title: '', header: { ...header, seed }, expected: null });
        one.runUntil(299_000);
        const disks = [2, 3, 4, 5].map((node) => JSON.stringify(one.cluster.inspect(node).disk).length);
        expect(new Set(disks).size).toBe(4);
        one.runUntil(1_000_000);
        const { at } = one.cluster.scheduler.journal.at(-1);
        expect(one.measures.world.terms[0]).toMatchObject({ node: 1, until: at });
        return (at % header.config.heartbeat) / header.config.heartbeat;
      });
      expect(Math.max(...phases) - Math.min(...phases)).toBeGreaterThan(0.5);
    },
  );
}

test('no leader is elected in 10 s without timeout jitter, and one within a second with 50 ms of jitter', () => {
  expect(failoversOf(points[0], 2)).toEqual([Infinity, Infinity]);
  const times = failoversOf(points[2], 20);
  // The paper's minimum downtime is half the minimum timeout.
  expect(times[0]).toBeGreaterThan(75);
  expect(times.at(-1)).toBeLessThan(1000);
});

test("with etcd's timers, no failover is shorter than the timeout less one heartbeat", SLOW, () => {
  for (const point of pointsOf('etcd-failover')) {
    const { electionMin, heartbeat } = point.header.config;
    const times = failoversOf(point, 3);
    expect(times[0]).toBeGreaterThan((electionMin - heartbeat) / 1000);
    expect(times[1]).toBeLessThan((2 * electionMin) / 1000);
  }
});
