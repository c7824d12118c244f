import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { workerData } from 'node:worker_threads';
import { readEvents, type LogMark } from '#engine/cluster/events/event-log.ts';
import { createHeader, type RunHeader } from '#engine/cluster/run.ts';
import { InlineCluster } from '#simulator/inline.ts';
import { Disk, type DiskData, type DiskSave } from '#engine/cluster/disk/disk.ts';
import { LevelStorage } from '#host/storage/level.ts';
import { serveNode, type NodeStorage, type Storages } from '#host/thread/node-server.ts';
import { ThreadCluster } from '#host/thread/thread-cluster.ts';
import { completeNetwork } from '#engine/network/settings.ts';
import { CLIENT_FIRST, isClient, type AnyProtocol, type Json } from '#kit/protocol.ts';
import { protocolOf } from '#protocols/kits.ts';

export interface BenchWorkload {
  readonly protocol: 'multipaxos' | 'raft';
  readonly servers: number;
  readonly inFlight: number;
  /** Multi-Paxos only: Raft announces commits with its next message. */
  readonly tellAtOnce?: boolean;
  /** Raft only. */
  readonly maxInflight?: number;
}

/** Virtual time by which a leader exists and requests are flowing. */
export const STEADY_US = 3_000;

/** Returns a run in which n1 campaigns at once and stays leader, because no election timer fires. */
export function loadHeader({ protocol, servers, inFlight, tellAtOnce, maxInflight }: BenchWorkload): RunHeader {
  const header = createHeader(protocolOf({ protocol }), {
    nodes: servers,
    clients: 1,
    seed: 1,
    network: completeNetwork({ latency: { distribution: 'constant', min: 0 } }),
    config: {
      ...(protocol === 'multipaxos' ? { window: 128, tellAtOnce } : { maxInflight }),
      // Until there is a leader, the client waits an eighth of this timeout between retries.
      clientTimeout: 8_000,
      load: { sessions: inFlight, pause: 0, transactions: 0, reads: 0, swaps: 0 },
    },
  });
  const script = [
    { at: 1_000, command: { type: 'request' as const, node: 1, request: { type: 'campaign' as const } } },
  ];
  return { ...header, script };
}

const done = { commits: 0, returned: 0, latencies: [] as number[] };
const invoked = new Map<string, number>();

const withLatencyProbe = (protocol: AnyProtocol): AnyProtocol => ({
  ...protocol,
  step(state, input) {
    const effects = protocol.step(state, input);
    if (!isClient(workerData.setup.node)) return effects;
    const now = performance.now();
    for (const effect of effects) {
      if (effect.type === 'invoke') invoked.set(`${effect.session}/${effect.sequence}`, now);
      else if (effect.type === 'return') {
        const key = `${effect.session}/${effect.sequence}`;
        done.returned++;
        done.latencies.push((now - invoked.get(key)!) * 1000);
        invoked.delete(key);
      }
    }
    return effects;
  },
  memory() {
    const { latencies, ...rest } = done;
    done.latencies = [];
    return { ...rest, latencies } as unknown as Json;
  },
});

class CommitCountingStorage implements NodeStorage {
  private readonly storage: NodeStorage;

  constructor(storage: NodeStorage) {
    this.storage = storage;
  }

  load(): ReturnType<NodeStorage['load']> {
    return this.storage.load();
  }

  commit(saves: readonly DiskSave[]): Promise<void> {
    done.commits++;
    return this.storage.commit(saves);
  }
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

const memory: Storages = {
  open: () => Promise.resolve(new MemoryStorage()),
  restore: (_directory, data) => Promise.resolve(new MemoryStorage(data)),
};

const synced: Storages = {
  open: async (...how) => new CommitCountingStorage(await LevelStorage.open(...how)),
  restore: async (...how) => new CommitCountingStorage(await LevelStorage.restore(...how)),
};

/** The name of the node's folder selects memory or synced storage. */
export function serveMeasuredNode(): void {
  const storages = workerData.directory.includes(MEMORY) ? memory : synced;
  void serveNode(workerData, (run) => withLatencyProbe(protocolOf(run)), storages);
}

const MEMORY = 'synod-bench-memory-';
const SYNCED = 'synod-bench-';

export interface ThroughputResult {
  /** Answered commands per wall second. */
  readonly rate: number;
  /** Client latencies in wall µs, ascending. */
  readonly latencies: readonly number[];
  /** Sync counts, measured at the leader and only with synced storage. */
  readonly syncsPerBatch: number;
  readonly commandsPerSync: number;
}

interface NodeCounters {
  readonly commits: number;
  readonly returned: number;
  readonly latencies: readonly number[];
}

/**
 * Runs for about `ms` of wall time.
 * @param entry the worker entry file
 */
export async function measure(
  load: BenchWorkload,
  storage: 'memory' | 'synced',
  ms: number,
  entry: string,
): Promise<ThroughputResult> {
  const header = loadHeader(load);
  const directory = mkdtempSync(join(tmpdir(), storage === 'memory' ? MEMORY : SYNCED));
  const cluster = await ThreadCluster.start({
    header,
    run: 1,
    directory,
    workers: { router: entry, node: entry },
    playback: { playing: false, speed: 'max' },
    observe: false,
  });
  const of = async (node: number): Promise<NodeCounters> =>
    (await cluster.inspect(node)).memory as unknown as NodeCounters;
  try {
    await cluster.runUntil(STEADY_US);
    const [clientBefore, leaderBefore] = [await of(CLIENT_FIRST), await of(1)];
    const begun = performance.now();
    let until = STEADY_US;
    // Advance in small steps, because progress per wall second depends on the disks.
    for (let ahead = 16; performance.now() - begun < ms; ahead = Math.min(2 * ahead, 1_000)) {
      await cluster.runUntil((until += ahead));
    }
    const seconds = (performance.now() - begun) / 1000;
    const [client, leader] = [await of(CLIENT_FIRST), await of(1)];
    const returned = client.returned - clientBefore.returned;
    const commits = leader.commits - leaderBefore.commits;
    const batches = storage === 'synced' ? batchesOf(header, until, (await cluster.status()).digest) : 0;
    return {
      rate: returned / seconds,
      latencies: [...client.latencies].sort((a, b) => a - b),
      syncsPerBatch: commits / batches,
      commandsPerSync: returned / commits,
    };
  } finally {
    await cluster.close();
    rmSync(directory, { recursive: true, force: true });
  }
}

function batchesOf(header: RunHeader, until: number, digest: string): number {
  const cluster = new InlineCluster(header);
  cluster.runUntil(STEADY_US);
  const { scheduler } = cluster;
  const plan = scheduler.plan.bind(scheduler);
  let batches = 0;
  scheduler.plan = (limit, single) => {
    const window = plan(limit, single);
    for (const { node } of window?.batches ?? []) if (node === 1) batches++;
    return window;
  };
  cluster.runUntil(until);
  if (cluster.digest !== digest) throw new Error('the threaded run and the inline run have different digests');
  return batches;
}

export interface CommandMessageCost {
  /** Packets between servers, by message name. */
  readonly messages: ReadonlyMap<string, number>;
  /** Body size of the accept or append-entries message that carries the command. */
  readonly commandBytes: number;
}

export function costOf(load: BenchWorkload, virtualUs: number): CommandMessageCost {
  const cluster = new InlineCluster(loadHeader(load), { checks: false });
  cluster.runUntil(STEADY_US);
  const mark: LogMark = cluster.scheduler.log.mark();
  cluster.runUntil(STEADY_US + virtualUs);
  const { messages } = protocolOf(load);
  const counts = new Map<string, number>();
  let commands = 0;
  let commandBytes = 0;
  for (const event of readEvents(cluster.scheduler.log.since(mark)!)) {
    if (event.type === 'return') commands++;
    if (event.type !== 'send' || event.node === event.to || isClient(event.node) || isClient(event.to)) continue;
    const { name } = messages[event.kind]!;
    counts.set(name, (counts.get(name) ?? 0) + 1);
    if (name === 'accept' || name === 'append-entries') commandBytes = event.body.length;
  }
  return { messages: new Map([...counts].map(([name, count]) => [name, count / commands])), commandBytes };
}
