/**
 * Measures throughput, latency and message counts of Multi-Paxos and Raft on threads. The references are raw thread and
 * disk limits and other JavaScript consensus libraries.
 */
import { loadavg } from 'node:os';
import { isMainThread, parentPort, workerData } from 'node:worker_threads';
import { serveRouter } from '#host/thread/router-server.ts';
import { protocolOf } from '#protocols/kits.ts';
import { costOf, measure, serveMeasuredNode, type BenchWorkload, type ThroughputResult } from './multipaxos/cluster.ts';
import { liferaft, paxosPackage } from './multipaxos/peers.ts';
import { roundTrip, serveRaw, syncedWrites } from './multipaxos/raw.ts';
import { median, type BenchRow } from './row.ts';

const ROUNDS = 3;
/** Wall time per measurement. */
const MEASURE_MS = 700;
const ROUND_TRIPS = 10_000;
const SYNCS_MS = 500;
const PEER_COMMANDS = 20_000;
const PEER_COMMANDS_SLOW = 4_000;
/** Virtual time over which messages are counted. */
const COUNTED_US = 1_000;

const SERVERS = [3, 5];
const IN_FLIGHT = [1, 16, 64];

const bench = 'multipaxos';

if (!isMainThread) {
  if ('raw' in workerData) serveRaw(workerData);
  else if ('setup' in workerData) serveMeasuredNode();
  else serveRouter(parentPort!, workerData, protocolOf(workerData.header));
}

async function rounds(work: () => Promise<number> | number): Promise<number> {
  const values: number[] = [];
  for (let round = 0; round < ROUNDS; round++) values.push(await work());
  return median(values);
}

interface RawLimits {
  readonly rows: readonly BenchRow[];
  /** The time of a round trip between threads, in µs. */
  readonly roundTrip: number;
  /** Synced LevelDB writes per second. */
  readonly writes: number;
  readonly groupedWrites: number;
}

async function rawLimits(bytes: number): Promise<RawLimits> {
  const direct = await rounds(() => roundTrip(__filename, bytes, ROUND_TRIPS, false));
  const relayed = await rounds(() => roundTrip(__filename, bytes, ROUND_TRIPS, true));
  const alone = await syncedWrites(bytes, 1, SYNCS_MS);
  const grouped = await syncedWrites(bytes, 64, SYNCS_MS);
  const row = (metric: string, value: number, unit: string, reference?: number): BenchRow => ({
    ...{ bench, metric, value, unit },
    ...(reference !== undefined && { reference, ratio: value / reference }),
  });
  return {
    roundTrip: direct,
    writes: alone.level,
    groupedWrites: grouped.level,
    rows: [
      row(`raw: round trip between two threads, ${bytes} bytes (load ${loadavg()[0]!.toFixed(1)})`, direct, 'µs'),
      row('raw: the same by way of a third thread', relayed, 'µs', direct),
      row('raw: fdatasync, one writer', alone.file, 'writes/s'),
      row('raw: fdatasync, 64 writers share one', grouped.file, 'writes/s', alone.file),
      row('raw: LevelDB synced, one writer', alone.level, 'writes/s', alone.file),
      row('raw: LevelDB synced, 64 writers share one', grouped.level, 'writes/s', grouped.file),
    ],
  };
}

interface PeerResults {
  readonly rows: readonly BenchRow[];
  /** Commands per second of the fastest unmodified library. */
  readonly fastest: number;
}

async function peers(servers: number, inFlight: number): Promise<PeerResults> {
  const where = `${servers} nodes, ${inFlight} in flight`;
  const paxos = await rounds(() => paxosPackage(servers, inFlight, PEER_COMMANDS_SLOW));
  const packaged = await rounds(() => liferaft(servers, inFlight, PEER_COMMANDS_SLOW, true));
  const bare = await rounds(() => liferaft(servers, inFlight, PEER_COMMANDS, false));
  const row = (metric: string, value: number): BenchRow => ({
    bench,
    metric: `${metric}, ${where}`,
    value,
    unit: 'commands/s',
  });
  return {
    fastest: Math.max(paxos, packaged),
    rows: [
      row('peer in one thread: paxos', paxos),
      row('peer in one thread: liferaft on memdown', packaged),
      row('peer in one thread: liferaft, its log replaced by arrays', bare),
    ],
  };
}

async function threads(
  load: BenchWorkload,
  storage: 'memory' | 'synced',
  raw: RawLimits,
  fastest: number,
): Promise<BenchRow[]> {
  const results: ThroughputResult[] = [];
  for (let round = 0; round < ROUNDS; round++) results.push(await measure(load, storage, MEASURE_MS, __filename));
  const { servers, inFlight } = load;
  const where = `${nameOf(load)}, ${storage}, ${servers} nodes, ${inFlight} in flight`;
  const rate = median(results.map((result) => result.rate));
  const quantile = (share: number): number =>
    median(results.map(({ latencies }) => latencies[Math.floor(latencies.length * share)]!));
  const rows: BenchRow[] = [];
  const row = (metric: string, value: number, unit: string, rest: Partial<BenchRow> = {}): void => {
    rows.push({ bench, metric: `${metric}, ${where}`, value, unit, ...rest });
  };
  const against = (reference: number, aim?: string): Partial<BenchRow> => ({
    reference,
    ratio: rate / reference,
    ...(aim && { aim }),
  });
  if (storage === 'synced') row('chosen', rate, 'commands/s', against(inFlight === 1 ? raw.writes : raw.groupedWrites));
  else row('chosen', rate, 'commands/s', against(fastest, inFlight === 64 ? '>= 1' : undefined));
  const twice = 2 * raw.roundTrip;
  const latency = quantile(0.5);
  const near =
    storage === 'memory' && inFlight === 1 ? { reference: twice, ratio: latency / twice, aim: '<= 1.5' } : {};
  row('invoke to return, p50', latency, 'µs', near);
  row('invoke to return, p99', quantile(0.99), 'µs');
  if (storage === 'synced') {
    row('leader: syncs a batch', median(results.map((result) => result.syncsPerBatch)), 'syncs', { aim: '<= 1' });
    row('leader: commands a sync', median(results.map((result) => result.commandsPerSync)), 'commands');
  }
  return rows;
}

const nameOf = ({ protocol, tellAtOnce, maxInflight }: BenchWorkload): string =>
  protocol === 'raft' ? `Raft${maxInflight ? ', pipelined' : ''}` : `Multi-Paxos${tellAtOnce ? '' : ', told later'}`;

function loads(servers: number, inFlight: number): readonly BenchWorkload[] {
  const multipaxos = { protocol: 'multipaxos', servers, inFlight } as const;
  return [
    { ...multipaxos, tellAtOnce: true },
    { ...multipaxos, tellAtOnce: false },
    { protocol: 'raft', servers, inFlight },
    { protocol: 'raft', servers, inFlight, maxInflight: 512 },
  ];
}

function messages(): BenchRow[] {
  const rows: BenchRow[] = [];
  for (const servers of SERVERS) {
    for (const inFlight of [1, 16]) {
      for (const load of loads(servers, inFlight)) {
        const { messages: counts } = costOf(load, COUNTED_US);
        const kinds = [...counts].map(([name, count]) => `${name} ${count.toFixed(2)}`).join(', ');
        const value = [...counts.values()].reduce((sum, count) => sum + count, 0);
        const least = 2 * (servers - 1);
        const where = `${nameOf(load)}, ${servers} nodes, ${inFlight} in flight`;
        const metric = `messages between servers a command, ${where} (${kinds})`;
        rows.push({ bench, metric, value, unit: 'messages', reference: least, ratio: value / least });
      }
    }
  }
  return rows;
}

async function run(): Promise<BenchRow[]> {
  const raw = await rawLimits(costOf(loads(3, 1)[0]!, COUNTED_US).commandBytes);
  const rows: BenchRow[] = [...raw.rows];
  for (const servers of SERVERS) {
    for (const inFlight of servers === 3 ? IN_FLIGHT : IN_FLIGHT.slice(-1)) {
      const others = await peers(servers, inFlight);
      rows.push(...others.rows);
      for (const load of loads(servers, inFlight)) {
        rows.push(...(await threads(load, 'memory', raw, others.fastest)));
        if (load.tellAtOnce !== false) rows.push(...(await threads(load, 'synced', raw, others.fastest)));
      }
    }
  }
  return [...rows, ...messages()];
}

export default { name: bench, run };
