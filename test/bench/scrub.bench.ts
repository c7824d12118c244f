/** Measures seek latency through the replayer thread, and the replayer's memory, by run size. */
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { isMainThread, parentPort } from 'node:worker_threads';
import { createHeader, type RunPlace, type Run } from '#engine/cluster/run.ts';
import { ReplayerClient } from '#host/replayer/replayer-client.ts';
import { serveReplayer } from '#host/replayer/replayer-server.ts';
import { Replayer } from '#host/replayer/replayer.ts';
import { InlineCluster } from '#simulator/inline.ts';
import { finish } from '#simulator/replay.ts';
import { completeNetwork } from '#engine/network/settings.ts';
import { createRandom, nextInteger } from '#util/random.ts';
import { protocolNamed, protocolOf } from '#protocols/kits.ts';
import type { BenchRow } from './row.ts';

const SIZES = [10_000, 100_000, 1_000_000];
const SEEKS = 300;
/** Seeks discarded for JIT warm-up. */
const WARM_UP = 50;
/** The numbers of events before and after a position that the window requests with each seek. */
const BEFORE = 400;
const AFTER = 50;

if (!isMainThread) serveReplayer(parentPort!, { protocolOf });

const FAULTS = {
  loss: { probability: 0.05 },
  duplication: { probability: 0.05 },
  jitter: { max: 50_000 },
  corruption: { share: 0.02 },
};

function runOf(events: number, faulty: boolean): { readonly run: Run; readonly end: RunPlace } {
  const network = completeNetwork(faulty ? FAULTS : {});
  const cluster = new InlineCluster(createHeader(protocolNamed('paxos'), { nodes: 5, seed: 1, network }));
  const { log } = cluster.scheduler;
  while (log.seq < events) {
    cluster.runEvents(Math.min(faulty ? 5000 : events, events - log.seq));
    if (!faulty) continue;
    const node = 1 + (Math.floor(log.seq / 5000) % 5);
    cluster.command({ type: 'crash', node, point: 'now' });
    cluster.runUntil(cluster.now + 5_000_000);
    cluster.command({ type: 'restart', node, disk: 'kept' });
    cluster.command({ type: 'fault', node, fault: 'slow-disk', settings: { sync: 20_000 } });
  }
  return { run: cluster.run(), end: { at: cluster.now, seq: log.seq } };
}

function logOf(events: number): { readonly run: Run; readonly end: RunPlace } {
  const config = { load: { sessions: 16, pause: 0 }, window: 64 };
  const cluster = new InlineCluster(
    createHeader(protocolNamed('multipaxos'), { nodes: 5, clients: 4, seed: 1, config }),
  );
  cluster.runEvents(events);
  return { run: cluster.run(), end: { at: cluster.now, seq: cluster.scheduler.log.seq } };
}

/** Returns the wall ms of random seeks, ascending. */
async function seekTimes(replayer: ReplayerClient, end: number): Promise<number[]> {
  const random = createRandom(7);
  const times: number[] = [];
  for (let i = -WARM_UP; i < SEEKS; i++) {
    const begin = performance.now();
    await replayer.seek(nextInteger(random, 0, end), BEFORE, AFTER);
    if (i >= 0) times.push(performance.now() - begin);
  }
  return times.sort((a, b) => a - b);
}

/** Returns the heap and buffer bytes that a replayer retains for a run. */
function bytesKept(run: Run, end: RunPlace): number {
  setFlagsFromString('--expose-gc');
  const collect = runInNewContext('gc') as () => void;
  const used = (): number => {
    collect();
    const { heapUsed, arrayBuffers } = process.memoryUsage();
    return heapUsed + arrayBuffers;
  };
  const before = used();
  const replayer = new Replayer({ protocolOf });
  finish(replayer.load(run, end, 1, null));
  const kept = used() - before;
  return replayer.seq === end.seq ? kept : NaN;
}

async function run(): Promise<BenchRow[]> {
  const rows: BenchRow[] = [];
  const replayer = ReplayerClient.start({ worker: __filename });
  let runs = 0;
  for (const sort of ['', ', faults', ', Multi-Paxos']) {
    for (const size of SIZES) {
      const name = `${size.toLocaleString('en')} events${sort}`;
      const { run: held, end } = sort === ', Multi-Paxos' ? logOf(size) : runOf(size, sort !== '');
      await replayer.load(held, end, { run: ++runs });
      const times = await seekTimes(replayer, end.seq);
      const at = (share: number): number => times[Math.min(times.length - 1, Math.floor(times.length * share))]!;
      rows.push({ bench: 'scrub', metric: `seek p50, ${name}`, value: at(0.5), unit: 'ms' });
      rows.push({ bench: 'scrub', metric: `seek p99, ${name}`, value: at(0.99), unit: 'ms', aim: '<= 50' });
      rows.push({ bench: 'scrub', metric: `seek max, ${name}`, value: at(1), unit: 'ms' });
      if (size === SIZES.at(-1)) {
        rows.push({
          bench: 'scrub',
          metric: `memory kept, ${name}`,
          value: bytesKept(held, end) / end.seq,
          unit: 'bytes/event',
        });
      }
    }
  }
  await replayer.close();
  return rows;
}

export default { name: 'scrub', run };
