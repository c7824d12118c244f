/** Runs follow the specification under any fault, as long as disks keep synced data. */
import { describe, expect, it } from 'vitest';
import { checks } from '#protocols/paxos-family/conformance/actions.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { library } from '#scenario/library.ts';
import { eventsOf } from '#test/support/events.ts';
import { logRun } from '#test/support/random/log-run.ts';
import { randomRun, type RandomRun } from '#test/support/random/random-run.ts';
import { libraryRun, played } from '#test/support/scenarios.ts';
import { wildRun } from '#test/support/random/wild-run.ts';
import { breadth } from '#test/support/breadth.ts';
import { SLOW, slowUnless } from '#test/support/tiers.ts';

const names: readonly string[] = checks.map(({ name }) => name);

function flagged(cluster: InlineCluster): string[] {
  return cluster.scheduler.violations
    .filter(({ check }) => names.includes(check))
    .map(({ check, text }) => `${check}: ${text}`);
}

function ran({ header, script, until }: RandomRun): InlineCluster {
  const cluster = new InlineCluster({ ...header, script });
  cluster.runUntil(until);
  return cluster;
}

const kinds: readonly (readonly [string, number, (seed: number) => RandomRun])[] = [
  ['Paxos, with any command', 40, (seed) => randomRun(seed, 15)],
  ['Multi-Paxos, with any command', 40, (seed) => randomRun(seed, 8, { protocol: 'multipaxos' })],
  [
    'Multi-Paxos, in which much is chosen, disks are lost and members change',
    50,
    (seed) => logRun(seed, 8, { reads: ['log', 'quorum', 'lease'] }),
  ],
];

describe('every step is an action or a stutter', () => {
  for (const [kind, seeds, runOf] of kinds)
    it(
      `random runs of ${kind} conform to the specification`,
      slowUnless(kind === 'Multi-Paxos, with any command'),
      () => {
        for (let seed = 1; seed <= breadth(seeds / 4, seeds); seed++)
          expect(flagged(ran(runOf(seed))), `seed ${seed}`).toEqual([]);
      },
    );

  it('runs with every fault conform to the specification, unless a disk lies or loses data', SLOW, () => {
    let [safe, found] = [0, 0];
    for (let seed = 1; seed <= 150; seed++) {
      const cluster = ran(wildRun(seed, 10));
      const lost = eventsOf(cluster.scheduler.log).some(
        (event) =>
          (event.type === 'start' && event.disk !== 'new' && event.disk !== 'kept') ||
          (event.type === 'fault' && event.fault === 'lying-disk'),
      );
      const wrong = flagged(cluster);
      if (lost) found += wrong.length;
      else {
        safe++;
        expect(wrong, `seed ${seed}`).toEqual([]);
      }
    }
    expect(safe).toBeGreaterThan(20);
    expect(found).toBeGreaterThan(5);
  });
});

describe('library scenarios violate the specification only where intended', SLOW, () => {
  /** Expected violations, in order. These scenarios break the assumptions or rules of Paxos. */
  const expected: Readonly<Record<string, readonly string[]>> = {
    amnesia: ['Stutter', 'Phase1b', 'Phase2a', 'Consensus'],
    'trace-erased-disk': ['Stutter', 'Phase1b', 'Phase2a', 'Consensus'],
    'lying-disk': ['Stutter', 'Phase1b', 'Phase2a', 'Consensus'],
    'quorums-that-miss': ['Consensus'],
    'broken-memory': ['Phase2b'],
    'broken-low-promise': ['Phase2b', 'Phase1b', 'Phase2a', 'Consensus'],
    'broken-heedless': ['Phase2a', 'Consensus'],
  };

  it.each(library().map(({ name }) => name))('%s', (name) => {
    expect(flagged(played(libraryRun(name))).map((text) => text.split(':')[0])).toEqual(expected[name] ?? []);
  });
});
