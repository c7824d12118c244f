import type { Command } from '#cluster/commands/commands.ts';
import { actorsOf, createHeader, type RunHeader } from '#cluster/setup/run.ts';
import type { NetworkSettings } from '#cluster/network/settings.ts';
import { randomChange, randomGroups, randomServer } from '#features/fuzz/sample-log.ts';
import { randomOperation } from '#protocols/log-service/sample.ts';
import { readModes } from '#protocols/log-service/operation.ts';
import { createRandom, nextFloat, nextInteger, nextItem, type Random } from '#util/random.ts';
import { protocolNamed } from '#protocols/kits.ts';

export function randomLogHeader(seed: number, network: NetworkSettings): RunHeader {
  const random = createRandom(seed, 0x106);
  return createHeader(protocolNamed('multipaxos'), {
    nodes: nextInteger(random, 1, 5),
    clients: nextInteger(random, 0, 3),
    seed,
    network,
    config: { ...randomLogConfig(random), window: nextInteger(random, 1, 12) },
  });
}

/** Returns a command about membership, leadership or clients. The cluster may refuse it when it is executed. */
export function randomLogCommand(random: Random, header: RunHeader): Command {
  const node = randomServer(random, header);
  const client = nextItem(random, actorsOf(header));
  switch (nextInteger(random, 0, 9)) {
    case 0:
      return nextFloat(random) < 0.6 ? { type: 'add' } : { type: 'add', node, beside: client };
    case 1:
      return { type: 'remove', node };
    case 2:
      return { type: 'request', node, request: { type: 'change-members', ...randomChange(random, header) } };
    case 3:
      return { type: 'request', node, request: { type: 'campaign' } };
    case 4:
      return { type: 'configure', config: randomLogConfig(random) };
    case 5:
      return { type: 'crash', node: client, point: 'now' };
    case 6:
      return { type: 'restart', node: client, disk: 'kept' };
    case 7:
      return { type: 'partition', groups: randomGroups(random, header) };
    case 8:
      return { type: 'retire', node, replace: nextFloat(random) < 0.5, cancel: nextFloat(random) < 0.2 };
    default:
      return {
        type: 'request',
        node: client,
        request: { type: 'operate', operation: randomOperation(random), server: node },
      };
  }
}

/** Returns random values for the settings that can change during a run, which excludes `window`. */
export function randomLogConfig(random: Random): Record<string, unknown> {
  const electionMin = nextInteger(random, 300_000, 1_500_000);
  return {
    heartbeat: nextInteger(random, 80_000, 400_000),
    electionMin,
    electionMax: 2 * electionMin,
    retryAfter: nextInteger(random, 150_000, 800_000),
    tellAtOnce: nextFloat(random) < 0.7,
    followers: nextItem(random, ['forward', 'refuse']),
    reads: nextItem(random, readModes),
    lease: nextInteger(random, 100_000, 600_000),
    snapshotEvery: nextItem(random, [0, 3, 10, 40]),
    snapshotKeep: nextInteger(random, 0, 8),
    clientTimeout: nextInteger(random, 400_000, 2_000_000),
    load: randomLoad(random),
  };
}

function randomLoad(random: Random): Record<string, number> {
  const reads = nextInteger(random, 0, 80);
  return {
    sessions: nextInteger(random, 0, 3),
    pause: nextInteger(random, 20_000, 800_000),
    transactions: nextInteger(random, 0, 100),
    reads,
    swaps: nextInteger(random, 0, 100 - reads),
    keys: nextInteger(random, 1, 4),
  };
}
