/** Measures commands per second of Multi-Paxos and Raft, inline and on threads, beside the consensus libraries of npm. */
import { isMainThread, parentPort, workerData } from 'node:worker_threads';
import { serveRouter } from '#cluster/threads/router-server.ts';
import { protocolOf } from '#protocols/kits.ts';
import { serveMeasuredNode, withCluster, type BenchWorkload } from './multipaxos/cluster.ts';
import { liferaft, paxosPackage } from './multipaxos/peers.ts';
import { median, type BenchRow } from './row.ts';
import { ThreadNodes } from '#cluster/threads/thread-nodes.ts';

/** The first rounds are slower, until the code is compiled. */
const ROUNDS = 5;
/** Wall time per measurement. */
const MEASURE_MS = 1000;
const SERVERS = 3;
const IN_FLIGHT = [1, 64];

const OURS = {
  'Multi-Paxos inline': { protocol: 'multipaxos', host: 'inline', storage: 'memory' },
  'Raft inline': { protocol: 'raft', host: 'inline', storage: 'memory' },
  'Multi-Paxos on threads': { protocol: 'multipaxos', host: 'threads', storage: 'memory' },
  'Raft on threads': { protocol: 'raft', host: 'threads', storage: 'memory' },
  'Multi-Paxos on threads and synced disks': { protocol: 'multipaxos', host: 'threads', storage: 'synced' },
} satisfies Record<string, Partial<BenchWorkload>>;

/** The ratios aimed at with one command in flight. */
const AIMS = { inline: '>= 1', threads: '>= 0.4' };

const bench = 'multipaxos';

if (!isMainThread) {
  if ('setup' in workerData) serveMeasuredNode();
  else serveRouter(parentPort!, workerData, protocolOf(workerData.header), ThreadNodes);
}

async function medianOf(measure: () => Promise<number> | number): Promise<number> {
  const rates: number[] = [];
  for (let round = 0; round < ROUNDS; round++) rates.push(await measure());
  return median(rates);
}

async function rowsOf(inFlight: number, wanted: RegExp): Promise<BenchRow[]> {
  const row = (name: string, value: number): BenchRow => ({
    bench,
    metric: `${inFlight} in flight: ${name}`,
    value,
    unit: 'commands/s',
  });
  const selected = Object.entries(OURS).filter(([name]) => wanted.test(row(name, 0).metric));
  if (selected.length === 0) return [];
  const paxos = await medianOf(() => paxosPackage(SERVERS, inFlight, MEASURE_MS));
  const packaged = await medianOf(() => liferaft(SERVERS, inFlight, MEASURE_MS, true));
  const onArrays = await medianOf(() => liferaft(SERVERS, inFlight, MEASURE_MS, false));
  const rows = [row('`paxos`', paxos), row('`liferaft`', packaged), row('`liferaft` on arrays', onArrays)];
  // The faster of the libraries as they are published.
  const reference = Math.max(paxos, packaged);
  const referenceName = paxos >= packaged ? 'npm `paxos`' : 'npm `liferaft`';
  for (const [name, ours] of selected) {
    const load = { ...ours, servers: SERVERS, inFlight };
    const rate = await withCluster(load, __filename, (rateOver) => medianOf(() => rateOver(MEASURE_MS)));
    const aim = inFlight === 1 && ours.storage === 'memory' && { aim: AIMS[ours.host] };
    rows.push({ ...row(name, rate), ...aim, reference, referenceName, ratio: rate / reference });
  }
  return rows;
}

async function run(wanted = /./): Promise<BenchRow[]> {
  const rows: BenchRow[] = [];
  for (const inFlight of IN_FLIGHT) rows.push(...(await rowsOf(inFlight, wanted)));
  return rows;
}

export default { name: bench, run };
