/** Measures the processor time per message over TCP, against the same run with single packets. */
import { InlineCluster } from '#simulator/inline.ts';
import { runOf } from '../support/scenarios.ts';
import type { BenchRow } from './row.ts';

const SEEDS = 15;

function timePerMessage(protocol: string, transport: string, loss: number, seed: number): number {
  const { header, until } = runOf(`{ synod: 1, title: Bench, protocol: ${protocol}, transport: ${transport},
    timers: etcd, seed: ${seed}, network: { latency: 5 ms, loss: ${loss} % }, until: 10 s }`);
  const before = process.cpuUsage();
  const cluster = new InlineCluster(header, { unwatched: true });
  cluster.runUntil(until!);
  const { user, system } = process.cpuUsage(before);
  return (user + system) / cluster.scheduler.delivered;
}

function measure(protocol: string, loss: number): BenchRow {
  // The transports take turns, so that both meet the same load on the machine.
  const times = Array.from({ length: SEEDS }, (_, seed) =>
    ['tcp', 'packets'].map((transport) => timePerMessage(protocol, transport, loss, seed)),
  );
  const [value, reference] = [0, 1].map((i) => times.map((pair) => pair[i]).sort((a, b) => a - b)[SEEDS >> 1]);
  const metric = `${protocol}, ${loss} % loss: TCP against packets`;
  return { bench: 'transport', metric, value, unit: 'µs/message', reference, ratio: value / reference, aim: '<= 1.3' };
}

export default {
  name: 'transport',
  run: async () => ['raft', 'zab'].flatMap((protocol) => [0, 5].map((loss) => measure(protocol, loss))),
};
