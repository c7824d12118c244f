/** Measures the cost of replayer, replay and the digest against a plain run on threads. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isMainThread, parentPort, workerData } from 'node:worker_threads';
import { Digest } from '#engine/cluster/events/digest.ts';
import { createHeader, type RunHeader } from '#engine/cluster/run.ts';
import { ReplayerClient } from '#host/replayer/replayer-client.ts';
import { serveReplayer } from '#host/replayer/replayer-server.ts';
import { InlineCluster } from '#simulator/inline.ts';
import { replay } from '#simulator/replay.ts';
import { serveNode } from '#host/thread/node-server.ts';
import { replayOnThreads } from '../support/replay-on-threads.ts';
import { serveRouter } from '#host/thread/router-server.ts';
import { ThreadCluster } from '#host/thread/thread-cluster.ts';
import { protocolNamed, protocolOf } from '#protocols/kits.ts';
import { median, type BenchRow } from './row.ts';

const ROUNDS = 3;
const SECONDS = 300;
const DIGESTED = 1_000_000;
const START = { at: 0, seq: 0 };

if (!isMainThread) {
  if (workerData === undefined) serveReplayer(parentPort!, { protocolOf });
  else if ('setup' in workerData) void serveNode(workerData, protocolOf);
  else serveRouter(parentPort!, workerData, protocolOf(workerData.header));
}

const header: RunHeader = createHeader(protocolNamed('paxos'), { nodes: 5, seed: 1, client: { interval: 20_000 } });
const workers = { router: __filename, node: __filename };

const scratch = (): string => mkdtempSync(join(tmpdir(), 'synod-bench-'));

/** Returns wall seconds. */
async function timed(work: () => unknown): Promise<number> {
  const begin = performance.now();
  await work();
  return (performance.now() - begin) / 1000;
}

/** Returns events per second of a run on threads at maximum speed. */
async function measureLiveRun(followed: boolean): Promise<{ readonly rate: number; readonly events: number }> {
  const directory = scratch();
  const replayer = followed ? ReplayerClient.start({ worker: __filename }) : null;
  await replayer?.load({ header, journal: [] }, START, { run: 1 });
  const cluster = await ThreadCluster.start({
    ...{ header, run: 1, directory, workers, observe: false, playback: { playing: false, speed: 'max' } },
    ...(replayer && { replayer: replayer.port() }),
  });
  await cluster.runUntil(10_000_000);
  const { events: before } = await cluster.status();
  const seconds = await timed(() => cluster.runUntil(SECONDS * 1_000_000));
  const { events } = await cluster.status();
  await cluster.close();
  await replayer?.close();
  rmSync(directory, { recursive: true, force: true });
  return { rate: (events - before) / seconds, events };
}

/** Returns ns per event. */
async function digestCost(): Promise<number> {
  const bytes = Uint8Array.from({ length: 64 * 1024 }, (_, i) => (i * 31) & 255);
  const digest = new Digest();
  // Events average 38 bytes in this run.
  const seconds = await timed(() => {
    for (let i = 0; i < DIGESTED; i++) digest.add(bytes, (i * 38) % 60_000, ((i * 38) % 60_000) + 38);
  });
  return digest.text === '' ? NaN : (seconds * 1e9) / DIGESTED;
}

async function run(): Promise<BenchRow[]> {
  const live: number[] = [];
  const followed: number[] = [];
  const inline: number[] = [];
  const threads: number[] = [];
  const digest: number[] = [];
  for (let round = 0; round < ROUNDS; round++) {
    const { rate, events } = await measureLiveRun(false);
    live.push(rate);
    followed.push((await measureLiveRun(true)).rate);
    let again = new InlineCluster(header);
    inline.push(events / (await timed(() => (again = replay({ header, journal: [] }, SECONDS * 1_000_000)))));
    const directory = scratch();
    const end = { at: again.now, seq: again.scheduler.log.seq };
    threads.push(events / (await timed(() => replayOnThreads({ header, journal: [] }, end, { directory, workers }))));
    rmSync(directory, { recursive: true, force: true });
    digest.push(await digestCost());
  }
  const reference = median(live);
  const beside = (metric: string, values: readonly number[], aim?: string): BenchRow => ({
    ...{
      bench: 'replayer',
      metric,
      value: median(values),
      unit: 'events/s',
      reference,
      ratio: median(values) / reference,
    },
    ...(aim && { aim }),
  });
  const perEvent = 1e9 / median(inline);
  return [
    { bench: 'replayer', metric: 'a run on threads', value: reference, unit: 'events/s' },
    beside('the same, followed by a replayer', followed, '>= 0.7'),
    beside('replayed in-process', inline, '>= 1'),
    beside('replayed on threads, with their start and end', threads),
    {
      ...{ bench: 'replayer', metric: 'digest, beside the run in-process', value: median(digest), unit: 'ns/event' },
      ...{ reference: perEvent, ratio: median(digest) / perEvent, aim: '<= 0.15' },
    },
  ];
}

export default { name: 'replayer', run };
