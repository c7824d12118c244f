/** Plays the default run of Paxos at a stop of the latency slider, and reads its times to answer from the events. */
import { InlineCluster } from '#cluster/inline/inline.ts';
import { LATENCY_MAX_US } from '#cluster/network/faults/latency.ts';
import { scaledLatency } from '#renderer/panels/quick/network-summary.ts';
import { defaultRun } from '#scenario/default-run.ts';
import { eventsOf } from '../events.ts';

export { LATENCY_STOPS } from '#renderer/panels/quick/network-summary.ts';

/** Returns the time that each request took, ascending, µs; Infinity for one without an answer. */
export function answerTimes(cluster: InlineCluster): number[] {
  const [waiting, times] = [new Map<number, number>(), [] as number[]];
  for (const event of eventsOf(cluster.scheduler.log)) {
    if (event.type === 'request' && JSON.parse(event.body).type === 'propose') waiting.set(event.request, event.at);
    if (event.type !== 'reply' || !waiting.has(event.request)) continue;
    times.push(event.at - waiting.get(event.request)!);
    waiting.delete(event.request);
  }
  return [...times.sort((a, b) => a - b), ...Array.from(waiting, () => Infinity)];
}

/**
 * Returns the median time to answer in round trips, over 100 round trips or five minutes, whichever is longer.
 * @param stop the median latency, µs
 */
export function medianRoundTrips(stop: number, seed: number, { nodes = 5, adaptiveTimeout = true } = {}): number {
  const { header } = defaultRun({ nodes }, seed);
  const cluster = new InlineCluster(header);
  const latency = scaledLatency(header.network.latency!, stop, LATENCY_MAX_US);
  cluster.command({ type: 'network', settings: { latency } });
  if (!adaptiveTimeout) cluster.command({ type: 'configure', config: { adaptiveTimeout } });
  cluster.runUntil(Math.max(100 * 2 * stop, 300_000_000));
  const times = answerTimes(cluster);
  return times[times.length >> 1]! / (2 * stop);
}
