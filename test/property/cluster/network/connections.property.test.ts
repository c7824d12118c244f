// @module-tag slow
/** Connections deliver in order under any fault, however the run is executed. */
import { describe, expect, it } from 'vitest';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { connectedRun, orderingViolations, orderedProtocol } from '#test/support/random/connected.ts';
import { eventsOf } from '#test/support/events.ts';
import { breadth } from '#test/support/breadth.ts';

const SEEDS = breadth(21, 60);
const options = { protocol: orderedProtocol, checks: false };

describe('in every run with connections', () => {
  it('packets arrive in order and without gaps, or the connection breaks', () => {
    let breaks = 0;
    for (let seed = 1; seed <= SEEDS; seed++) {
      const { header, until } = connectedRun(seed);
      const cluster = new InlineCluster(header, options);
      cluster.runUntil(until);
      const events = eventsOf(cluster.scheduler.log);
      expect(orderingViolations(events), `seed ${seed}`).toEqual([]);
      breaks += events.filter(({ type }) => type === 'broken').length;
    }
    expect(breaks).toBeGreaterThan(SEEDS);
  });

  it('stepping, splitting and resuming give the same digest as one long run', () => {
    for (let seed = 1; seed <= SEEDS / 3; seed++) {
      const { header } = connectedRun(seed);
      const until = 1_500_000;
      const whole = new InlineCluster(header, options);
      whole.runUntil(until);
      const stepped = new InlineCluster(header, options);
      while (stepped.step(until));
      expect(stepped.digest, `seed ${seed}`).toBe(whole.digest);
      let pieces = new InlineCluster(header, options);
      for (let at = 0; at < until; at += 37_000) {
        pieces.runUntil(Math.min(until, at + 37_000));
        if (at % 5 === 0) pieces = InlineCluster.resume(pieces.run(), structuredClone(pieces.checkpoint()), options);
      }
      expect(pieces.digest, `seed ${seed}`).toBe(whole.digest);
    }
  });
});
