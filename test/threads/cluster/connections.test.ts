// @module-tag slow
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { sampleFuzzRun } from '#features/fuzz/fuzz-run.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { eventsOf } from '#test/support/events.ts';
import { scratch, startCluster } from '#test/support/threads/thread-cluster.ts';
import { breadth } from '#test/support/breadth.ts';

const SEEDS = breadth(2, 12);

it('a run of ZAB on threads has the digest of the same run inline', async () => {
  const folder = scratch();
  let breaks = 0;
  for (let seed = 1; seed <= SEEDS; seed++) {
    const { header, until: end, liveness } = sampleFuzzRun({ protocol: 'zab', mutant: null }, seed);
    // `liveness`, the start of the healing phase, is absent in runs with membership changes.
    const until = Math.min(end, (liveness?.at ?? end) + 500_000);
    const inline = new InlineCluster(header);
    inline.runUntil(until);
    breaks += eventsOf(inline.scheduler.log).filter(({ type }) => type === 'broken').length;
    const { cluster } = await startCluster(header, { directory: join(folder, String(seed)) });
    const status = await cluster.runUntil(until);
    await cluster.close();
    expect(status, `seed ${seed}`).toMatchObject({ digest: inline.digest, events: inline.scheduler.log.seq });
  }
  expect(breaks).toBeGreaterThan(SEEDS);
});
