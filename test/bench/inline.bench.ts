/** Measures Paxos steps per second on the inline host, including the network and event log. */
import { createHeader } from '#engine/cluster/run.ts';
import { readEvents } from '#engine/cluster/events/event-log.ts';
import { isStep } from '#engine/cluster/events/events.ts';
import { InlineCluster } from '#simulator/inline.ts';
import { completeNetwork } from '#engine/network/settings.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { median, type BenchRow } from './row.ts';

const ROUNDS = 5;
const SECONDS = 200;

/** Rates per CPU second, which excludes other load on the machine. */
interface Rates {
  readonly steps: number;
  readonly events: number;
}

/** Proposes every 20 ms, round-robin, which keeps about 25 instances in flight. */
function measure(network: object): Rates {
  const header = createHeader(protocolNamed('paxos'), {
    nodes: 5,
    seed: 1,
    network: completeNetwork(network),
    client: { enabled: false },
  });
  const script = Array.from({ length: SECONDS * 50 }, (_, i) => ({
    at: i * 20_000,
    command: { type: 'propose' as const, node: 1 + (i % 5), slot: i + 1, value: 'heron' },
  }));
  const cluster = new InlineCluster({ ...header, script }, { keepBytes: 512 * 1024 * 1024 });
  cluster.runUntil(5_000_000);
  const mark = cluster.scheduler.log.mark();
  const begin = process.cpuUsage();
  cluster.runUntil(SECONDS * 1_000_000);
  const used = process.cpuUsage(begin);
  const seconds = (used.user + used.system) / 1_000_000;
  const packed = cluster.scheduler.log.since(mark)!;
  let steps = 0;
  for (const event of readEvents(packed)) if (isStep(event.type)) steps++;
  return { steps: steps / seconds, events: packed.count / seconds };
}

async function run(): Promise<BenchRow[]> {
  const rows: BenchRow[] = [];
  const networks = {
    'classroom latency': {},
    'with 10 % loss and duplication': { loss: { probability: 0.1 }, duplication: { probability: 0.1 } },
  };
  for (const [name, network] of Object.entries(networks)) {
    const rounds = Array.from({ length: ROUNDS }, () => measure(network));
    rows.push({
      bench: 'inline',
      metric: `steps, ${name}`,
      value: median(rounds.map((r) => r.steps)),
      unit: 'steps/s',
      aim: '>= 500000',
    });
    rows.push({
      bench: 'inline',
      metric: `events, ${name}`,
      value: median(rounds.map((r) => r.events)),
      unit: 'events/s',
    });
  }
  return rows;
}

export default { name: 'inline', run };
