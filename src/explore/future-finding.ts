/** A future as a run that opens in the app. */
import type { InlineCluster } from '../host/inline.ts';
import type { Finding } from './job.ts';

/**
 * What a future comes to: a value is decided (empty: none is); whatever is asked for next can be; or the choice is
 * still open. It stands in the place of a check.
 */
type FutureEnd = 'decided' | 'free' | 'open';

/** @param value what is decided in the slot */
export function futureFinding(cluster: InlineCluster, end: FutureEnd, slot: number, value: string): Finding {
  const { header, journal } = cluster.run();
  const { seq } = cluster.scheduler.log;
  return {
    violation: { check: end, slot, text: value, events: [] },
    run: { header, journal },
    end: { at: cluster.now, seq },
    seed: null,
    size: { nodes: header.nodes.length, commands: journal.length, packets: 0, events: seq },
    before: null,
    scenario: null,
  };
}
