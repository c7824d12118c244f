// @module-tag slow
/** The live checks report a violation at the same event however the run is executed. */
import { describe, expect, it } from 'vitest';
import type { RunHeader } from '#cluster/setup/run.ts';
import { InlineCluster, type ClusterCheckpoint } from '#cluster/inline/inline.ts';
import { finish, replayTo } from '#cluster/inline/replay.ts';
import { createRandom, nextInteger } from '#util/random.ts';
import { runWithBrokenDisks } from '#test/support/disks/broken-disks.ts';
import { breadth } from '#test/support/breadth.ts';

const SECONDS = 10;
const SEEDS = breadth(8, 20);

function ended(header: RunHeader, drive: (cluster: InlineCluster) => void): InlineCluster {
  const cluster = new InlineCluster(header);
  drive(cluster);
  return cluster;
}

describe.each(['paxos', 'multipaxos'] as const)('in runs of %s with broken disks', (protocol) => {
  let found = 0;

  it('violations are the same when the run is split, stepped, replayed or resumed', () => {
    for (let seed = 1; seed <= SEEDS; seed++) {
      const { header, until } = runWithBrokenDisks(seed, SECONDS, protocol);
      const random = createRandom(seed, 31);
      const whole = ended(header, (cluster) => cluster.runUntil(until));
      const { violations, log } = whole.scheduler;
      found += violations.length;
      expect(new Set(violations.map(({ check, slot }) => `${check} ${slot}`)).size).toBe(violations.length);
      for (const { events, seq } of violations) {
        expect(events).toEqual([...new Set(events)].sort((a, b) => a - b));
        expect(events.at(-1)).toBeLessThan(seq);
      }

      const places: ClusterCheckpoint[] = [];
      const chopped = ended(header, (cluster) => {
        while (cluster.now < until) {
          cluster.runUntil(Math.min(until, cluster.now + nextInteger(random, 1, 400_000)));
          if (nextInteger(random, 0, 9) === 0) places.push(cluster.checkpoint());
        }
      });
      expect(chopped.scheduler.violations, `seed ${seed}, chopped`).toEqual(violations);
      expect(chopped.digest, `seed ${seed}, chopped`).toBe(whole.digest);

      const stepped = ended(header, (cluster) => {
        while (cluster.step(until));
      });
      expect(stepped.scheduler.violations, `seed ${seed}, stepped`).toEqual(violations);
      expect(stepped.digest, `seed ${seed}, stepped`).toBe(whole.digest);

      const run = whole.run();
      const end = { at: until, seq: log.seq };
      const replayed = ended(header, (cluster) => expect(finish(replayTo(cluster, run.journal, end))).toBeNull());
      expect(replayed.scheduler.violations, `seed ${seed}, replayed`).toEqual(violations);

      for (const place of places) {
        const from = place.scheduler.log.seq;
        for (const checkpoint of [place, structuredClone(place)]) {
          const resumed = InlineCluster.resume(run, checkpoint);
          expect(finish(replayTo(resumed, run.journal, end))).toBeNull();
          const later = violations.filter(({ seq }) => seq >= from);
          expect(resumed.scheduler.violations, `seed ${seed} from event ${from}`).toEqual(later);
          expect(resumed.digest, `seed ${seed} from event ${from}`).toBe(whole.digest);
        }
      }
    }
  });

  it('the seeds produce enough violations to compare', () => {
    expect(found).toBeGreaterThan(SEEDS);
  });
});
