/** Measures the cost of the live checks: the same inline run with and without them. */
import { createHeader, type RunHeader } from '#engine/cluster/run.ts';
import { readEvents } from '#engine/cluster/events/event-log.ts';
import { isStep } from '#engine/cluster/events/events.ts';
import { InlineCluster } from '#simulator/inline.ts';
import { completeNetwork } from '#engine/network/settings.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { median, type BenchRow } from './row.ts';

const ROUNDS = 5;
/**
 * Run lengths in virtual seconds. Replicated logs run longer because their clients wait for replies and cause fewer
 * steps.
 */
const SECONDS = 100;
const SECONDS_OF_LOG = 400;
/** Warm-up, not measured. */
const WARM_UP_SECONDS = 20;
const KEEP_BYTES = 512 * 1024 * 1024;

/** Proposes every 20 ms, round-robin, which keeps about 25 instances in flight. */
function paxos(network: object): RunHeader {
  const script = Array.from({ length: SECONDS * 50 }, (_, i) => ({
    at: i * 20_000,
    command: { type: 'propose' as const, node: 1 + (i % 5), slot: i + 1, value: 'heron' },
  }));
  const choices = { nodes: 5, seed: 1, network: completeNetwork(network), client: { enabled: false }, script };
  return createHeader(protocolNamed('paxos'), choices);
}

function multipaxos(network: object): RunHeader {
  const config = { window: 64, load: { sessions: 8, pause: 0 } };
  return createHeader(protocolNamed('multipaxos'), {
    nodes: 5,
    clients: 4,
    seed: 1,
    network: completeNetwork(network),
    config,
  });
}

/** Returns steps per CPU second, which excludes other load on the machine. */
function measure(header: RunHeader, seconds: number, checks: boolean): number {
  const cluster = new InlineCluster(header, { keepBytes: KEEP_BYTES, checks });
  cluster.runUntil(WARM_UP_SECONDS * 1_000_000);
  const { log, violations } = cluster.scheduler;
  const mark = log.mark();
  const begin = process.cpuUsage();
  cluster.runUntil(seconds * 1_000_000);
  const used = process.cpuUsage(begin);
  let steps = 0;
  for (const event of readEvents(log.since(mark)!)) if (isStep(event.type)) steps++;
  if (violations.length > 0) throw new Error(violations[0]!.text);
  return steps / ((used.user + used.system) / 1_000_000);
}

async function run(): Promise<BenchRow[]> {
  const rows: BenchRow[] = [];
  const bad = { loss: { probability: 0.1 }, duplication: { probability: 0.1 } };
  const loads = {
    Paxos: paxos({}),
    'Paxos, 10 % loss and duplication': paxos(bad),
    'Multi-Paxos': multipaxos({}),
    'Multi-Paxos, 10 % loss and duplication': multipaxos(bad),
  };
  for (const [name, header] of Object.entries(loads)) {
    const seconds = header.protocol === 'paxos' ? SECONDS : SECONDS_OF_LOG;
    measure(header, seconds, true);
    const rounds = Array.from({ length: ROUNDS }, () => ({
      bare: measure(header, seconds, false),
      checked: measure(header, seconds, true),
    }));
    const value = median(rounds.map(({ checked }) => checked));
    const reference = median(rounds.map(({ bare }) => bare));
    const ratio = median(rounds.map(({ bare, checked }) => checked / bare));
    rows.push({
      bench: 'checks',
      metric: `steps checked, ${name}`,
      value,
      unit: 'steps/s',
      reference,
      ratio,
    });
  }
  return rows;
}

export default { name: 'checks', run };
