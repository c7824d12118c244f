/** Drives one of our log protocols at full speed: inline, or with a thread for each server, the client and the router. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { workerData } from 'node:worker_threads';
import { Disk, type DiskData, type DiskSave } from '#cluster/disk/disk.ts';
import { createHeader, type NodeInspection, type RunHeader } from '#cluster/setup/run.ts';
import { completeNetwork } from '#cluster/network/settings.ts';
import { LevelStorage } from '#cluster/threads/storage/level.ts';
import { serveNode, type NodeStorage, type Storages } from '#cluster/threads/node-server.ts';
import { ThreadCluster } from '#cluster/threads/thread-cluster.ts';
import { CLIENT_FIRST, type AnyProtocol } from '#protocols/kit/protocol.ts';
import { protocolOf } from '#protocols/kits.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';

export interface BenchWorkload {
  readonly protocol: 'multipaxos' | 'raft';
  readonly host: 'inline' | 'threads';
  readonly storage: 'memory' | 'synced';
  readonly servers: number;
  readonly inFlight: number;
}

/** Virtual time at which n1 campaigns. */
const CAMPAIGN_US = 1_000;
/** A step of virtual time is doubled while it takes less wall time than this. */
const STEP_MS = 25;

/** A node's thread tells its storage from the name of its folder. */
const FOLDERS = { memory: 'synod-bench-memory-', synced: 'synod-bench-' };

/** Returns a run in which n1 campaigns at once and stays leader, because no election timer fires. */
function headerOf({ protocol, servers, inFlight }: BenchWorkload): RunHeader {
  const header = createHeader(protocolOf({ protocol }), {
    nodes: servers,
    clients: 1,
    seed: 1,
    network: completeNetwork({ latency: { distribution: 'constant', min: 0 } }),
    config: {
      ...(protocol === 'multipaxos' && { window: 128 }),
      // Until there is a leader, the client waits an eighth of this timeout between retries.
      clientTimeout: 8_000,
      load: { sessions: inFlight, pause: 0, transactions: 0, reads: 0, swaps: 0 },
    },
  });
  const script = [
    { at: CAMPAIGN_US, command: { type: 'request' as const, node: 1, request: { type: 'campaign' as const } } },
  ];
  return { ...header, script };
}

/** Returns the protocol with a count of the node's answered operations in place of its memory. */
function countingReplies(protocol: AnyProtocol): AnyProtocol {
  let replies = 0;
  return {
    ...protocol,
    step(state, input) {
      const effects = protocol.step(state, input);
      for (const effect of effects) if (effect.type === 'return') replies++;
      return effects;
    },
    memory: () => replies,
  };
}

class MemoryStorage implements NodeStorage {
  private readonly disk: Disk;

  constructor(data?: DiskData) {
    this.disk = new Disk(data);
  }

  load(): ReturnType<NodeStorage['load']> {
    return Promise.resolve(this.disk.load());
  }

  commit(saves: readonly DiskSave[]): Promise<void> {
    this.disk.commit(saves);
    return Promise.resolve();
  }
}

const inMemory: Storages = {
  open: () => Promise.resolve(new MemoryStorage()),
  restore: (_directory, data) => Promise.resolve(new MemoryStorage(data)),
};

export function serveMeasuredNode(): void {
  const storages = workerData.directory.includes(FOLDERS.memory) ? inMemory : LevelStorage;
  void serveNode(workerData, (run) => countingReplies(protocolOf(run)), storages);
}

interface MeasuredCluster {
  runUntil(time: number): unknown;
  inspect(node: number): NodeInspection | Promise<NodeInspection>;
  close(): unknown;
}

function start(load: BenchWorkload, entry: string, directory: string): MeasuredCluster | Promise<MeasuredCluster> {
  const header = headerOf(load);
  if (load.host === 'inline') return new InlineCluster(header, { protocol: countingReplies(protocolOf(header)) });
  const playback = { playing: false, speed: 'max' } as const;
  return ThreadCluster.start({
    header,
    run: 1,
    directory,
    workers: { router: entry, node: entry },
    playback,
    observe: false,
  });
}

/**
 * Starts a cluster, and lends `work` a function that returns commands answered per second over about `ms` of wall time.
 * @param entry the worker entry file
 */
export async function withCluster<T>(
  load: BenchWorkload,
  entry: string,
  work: (rateOver: (ms: number) => Promise<number>) => Promise<T>,
): Promise<T> {
  const directory = mkdtempSync(join(tmpdir(), FOLDERS[load.storage]));
  const cluster = await start(load, entry, directory);
  const replies = async (): Promise<number> => (await cluster.inspect(CLIENT_FIRST)).memory as number;
  let until = CAMPAIGN_US;
  let stepUs = 16;
  const rateOver = async (ms: number): Promise<number> => {
    const before = await replies();
    const begun = performance.now();
    for (let now = begun; now - begun < ms; now = performance.now()) {
      await cluster.runUntil((until += stepUs));
      if (performance.now() - now < STEP_MS) stepUs *= 2;
    }
    const seconds = (performance.now() - begun) / 1000;
    return ((await replies()) - before) / seconds;
  };
  try {
    while ((await replies()) === 0) await cluster.runUntil((until += stepUs));
    return await work(rateOver);
  } finally {
    await cluster.close();
    rmSync(directory, { recursive: true, force: true });
  }
}
