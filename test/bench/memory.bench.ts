/** Measures memory growth of a long run on threads. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isMainThread, parentPort, workerData } from 'node:worker_threads';
import { clientDefaults } from '#engine/cluster/client/client-settings.ts';
import { createHeader, ENGINE_VERSION, type RunHeader } from '#engine/cluster/run.ts';
import { serveNode } from '#host/thread/node-server.ts';
import { serveRouter } from '#host/thread/router-server.ts';
import { ThreadCluster } from '#host/thread/thread-cluster.ts';
import { completeNetwork } from '#engine/network/settings.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { flood } from './flood.ts';
import type { BenchRow } from './row.ts';

const CYCLES = 1_000;
const PACKETS = 10_000_000;
const NODES = [1, 2, 3, 4, 5];
const MB = 1024 * 1024;

const protocolOf = ({ protocol }: Pick<RunHeader, 'protocol'>) =>
  protocol === 'flood' ? flood : protocolNamed(protocol);

if (!isMainThread) {
  if ('port' in workerData) void serveNode(workerData, protocolOf);
  else serveRouter(parentPort!, workerData, protocolOf(workerData.header));
}

const resident = (): number => process.memoryUsage.rss() / MB;

async function measureGrowth(
  header: RunHeader,
  work: (cluster: ThreadCluster) => AsyncGenerator<void>,
): Promise<readonly [number, number]> {
  const directory = mkdtempSync(join(tmpdir(), 'synod-bench-'));
  const workers = { router: __filename, node: __filename };
  const cluster = await ThreadCluster.start({
    header,
    run: 1,
    directory,
    workers,
    playback: { playing: false, speed: 'max' },
    observe: false,
  });
  const measured: number[] = [];
  try {
    for await (const _ of work(cluster)) measured.push(resident());
  } finally {
    await cluster.close();
    rmSync(directory, { recursive: true, force: true });
  }
  // The baseline is taken a tenth into the run, after warm-up.
  return [measured[Math.floor(measured.length / 10)]!, measured.at(-1)!];
}

async function* crashes(cluster: ThreadCluster): AsyncGenerator<void> {
  for (let cycle = 0, at = 0; cycle < CYCLES; cycle++) {
    const node = NODES[cycle % NODES.length]!;
    await cluster.runUntil((at += 500_000));
    await cluster.command({ type: 'crash', node, point: 'now' });
    await cluster.runUntil((at += 500_000));
    await cluster.command({ type: 'restart', node, disk: 'kept' });
    yield;
  }
}

async function* packets(cluster: ThreadCluster): AsyncGenerator<void> {
  for (let at = 0, delivered = 0; delivered < PACKETS; yield) {
    ({ delivered } = await cluster.runUntil((at += 20_000_000)));
  }
}

async function run(): Promise<BenchRow[]> {
  const paxos = createHeader(protocolNamed('paxos'), { nodes: NODES.length, seed: 1, client: { interval: 1_000_000 } });
  const busy: RunHeader = {
    engine: ENGINE_VERSION,
    protocol: 'flood',
    config: { packets: 400 },
    seed: 1,
    nodes: NODES,
    clients: 0,
    network: completeNetwork({}),
    client: { ...clientDefaults, enabled: false },
  };
  const rows: BenchRow[] = [];
  for (const [metric, header, work] of [
    [`after ${CYCLES} crashes and restarts`, paxos, crashes],
    [`after ${PACKETS / 1e6} million packets`, busy, packets],
  ] as const) {
    const [reference, value] = await measureGrowth(header, work);
    rows.push({ bench: 'memory', metric, value, unit: 'MB', reference, ratio: value / reference, aim: '<= 1.2' });
  }
  return rows;
}

export default { name: 'memory', run };
