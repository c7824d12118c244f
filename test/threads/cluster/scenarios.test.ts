import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { randomConditions } from '#test/support/random/random-conditions.ts';
import { randomRun } from '#test/support/random/random-run.ts';
import { libraryRun, outcome, played, runOf } from '#test/support/scenarios.ts';
import { scratch, startCluster } from '#test/support/threads/thread-cluster.ts';
import { breadth } from '#test/support/breadth.ts';
import { ALL_SLOW, writersRun } from '#test/support/random/shared-syncs.ts';
import { SLOW } from '#test/support/tiers.ts';

const SEEDS = Array.from({ length: breadth(4, 16) }, (_, i) => i + 1);
const SECONDS = 4;

describe('on threads', () => {
  it('given disks survive a crash before the first start, unless they are erased', async () => {
    const run = runOf(`{ synod: 1, title: Given, protocol: raft, nodes: 3, clients: 1, until: 12 s,
      given: { n1: { log: [1, 2] }, n2: { log: [1, 2] }, n3: { log: [1] } },
      commands: [{ at: 0, type: crash, node: 1 }, { at: 0, type: restart, node: 1, disk: last-torn },
        { at: 0, type: crash, node: 3 }, { at: 0, type: restart, node: 3, disk: erased }] }`);
    const inline = played(run);
    expect(inline.scheduler.violations).toEqual([]);
    const { cluster } = await startCluster(run.header, { directory: join(scratch(), 'run') });
    expect((await cluster.runUntil(run.until!)).digest).toBe(inline.digest);
  });

  it.each(['', 'given: { n2: { log: [1] } },'])(
    'servers that are down from the start join as they do inline %s',
    SLOW,
    async (given) => {
      const run = runOf(`{ synod: 1, title: One by one, protocol: raft, nodes: 3, clients: 1, until: 12 s, ${given}
      commands: [{ at: 0, type: crash, node: 2 }, { at: 0, type: crash, node: 3 },
        { at: 1 s, type: restart, node: 2 }, { at: 2 s, type: restart, node: 3, disk: erased }] }`);
      const { cluster } = await startCluster(run.header, { directory: join(scratch(), 'run') });
      expect((await cluster.runUntil(run.until!)).digest).toBe(played(run).digest);
    },
  );

  it.each(['etcd', 'zookeeper'])(
    'a crash within a shared sync of %s has the same digest as inline',
    SLOW,
    async (like) => {
      const crash = ['at: 2.9 s, type: crash, node: n3, point: after-save', 'at: 3.5 s, type: restart, node: n3'];
      const run = writersRun(like, [...ALL_SLOW, ...crash], { writers: 4, until: '5 s', config: 'snapshotEvery: 3' });
      const { cluster, problems } = await startCluster(run.header, { directory: join(scratch(), 'run') });
      expect((await cluster.runUntil(run.until!)).digest).toBe(played(run).digest);
      expect(problems).toEqual([]);
    },
  );

  it.each(SEEDS)('conditional commands fire at the same points as inline (seed %i)', SLOW, async (seed) => {
    const { header, script, until } = randomRun(seed, SECONDS);
    const all = [...script, ...randomConditions(seed, header)];
    const inline = new InlineCluster({ ...header, script: all });
    inline.runUntil(until);
    const { cluster } = await startCluster({ ...header, script: all }, { directory: join(scratch(), 'run') });
    const { digest, refused } = await cluster.runUntil(until);
    const { journal } = await cluster.run();
    expect({ digest, refused, journal }).toEqual({
      digest: inline.digest,
      refused: inline.scheduler.refused,
      journal: inline.run().journal,
    });
  });

  it.each([
    'adopted-value',
    'crash-before-accepted',
    'slow-disk',
    'amnesia',
    'lying-disk',
    'bridge',
    'figure-7',
    'trace-erased-disk',
    'trace-figure-8',
    'trace-next-id',
    'trace-truncated',
  ])('%s meets its expectations and has the same digest as inline', SLOW, async (name) => {
    const run = libraryRun(name);
    const inline = played(run);
    expect(outcome(run, inline).filter(({ state }) => state !== 'met')).toEqual([]);
    const { cluster, problems } = await startCluster(run.header, {
      directory: join(scratch(), 'run'),
    });
    expect((await cluster.runUntil(run.until!)).digest).toBe(inline.digest);
    expect(problems).toEqual([]);
  });
});
