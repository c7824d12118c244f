import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { comparisonStartOf } from '#features/experiments/compare/run/start.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { parseComparison } from '#scenario/comparisons/comparison.ts';
import { eventsOf } from '#test/support/events.ts';
import { SLOW } from '#test/support/tiers.ts';

/** Returns, by cluster title, the number of slots decided between `from` and `to` seconds. */
function decidedIn(name: string, from: number, to: number): Record<string, number> {
  const text = readFileSync(new URL(`../../../src/scenario/comparisons/${name}.yaml`, import.meta.url), 'utf8');
  const { starts } = comparisonStartOf(parseComparison(text, name), null, 1);
  return Object.fromEntries(
    starts.map(({ title, header }) => {
      const cluster = new InlineCluster(header);
      cluster.runUntil(to * 1_000_000);
      expect(cluster.scheduler.violations).toEqual([]);
      const slots = eventsOf(cluster.scheduler.log).flatMap((event) =>
        event.at > from * 1_000_000 &&
        (event.type === 'decided' || (event.type === 'chosen' && event.sort === 'command'))
          ? [event.slot]
          : [],
      );
      return [title, new Set(slots).size];
    }),
  );
}

it('in the same partition, Multi-Paxos and Raft keep deciding while Raft with only PreVote is stuck', () => {
  const { 'Raft, PreVote alone': stuck, ...others } = decidedIn('same-partition', 40, 100);
  expect(stuck).toBe(0);
  expect(Object.keys(others)).toEqual(['Multi-Paxos', 'Raft']);
  for (const count of Object.values(others)) expect(count).toBeGreaterThan(5);
});

it('two-phase commit is blocked where Raft survives', () => {
  const { 'Two-phase commit': blocked, Raft: raft } = decidedIn('blocked', 21, 79);
  expect(blocked).toBe(0);
  expect(raft).toBeGreaterThan(5);
});

it('service resumes after a region fails, sooner with the shorter timeout', SLOW, () => {
  expect(decidedIn('region-fails', 10.5, 12.2)['Raft, 2.2–4.4 s']).toBe(0);
  const { 'Raft, 1–2 s (etcd)': short, 'Raft, 2.2–4.4 s': long } = decidedIn('region-fails', 10.5, 14);
  expect(short).toBeGreaterThan(long!);
  for (const count of Object.values(decidedIn('region-fails', 18, 25))) expect(count).toBeGreaterThan(5);
});
