/** Seeded random Multi-Paxos runs with many decisions and every fault that the protocol must tolerate. */
import type { Command } from '#cluster/commands/commands.ts';
import { crashPoints } from '#cluster/events/events.ts';
import { actorsOf, createHeader, type RunHeader } from '#cluster/setup/run.ts';
import type { TimedCommand } from '#cluster/script/scripted.ts';
import { cutFaults, nodeFaults } from '#cluster/network/faults/registry.ts';
import { completeNetwork, type NetworkSettings } from '#cluster/network/settings.ts';
import type { ReadMode } from '#protocols/log-service/operation.ts';
import { createRandom, nextFloat, nextInteger, nextItem, type Random } from '#util/random.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { randomServer } from '#features/fuzz/sample-log.ts';
import type { RandomRun } from './random-run.ts';

export interface LogRunOptions {
  readonly reads: readonly ReadMode[];
  readonly without?: readonly string[];
}

export function logRun(seed: number, seconds: number, { reads, without = [] }: LogRunOptions): RandomRun {
  const random = createRandom(seed, 0x109);
  const nodes = nextInteger(random, 1, 7);
  const header = createHeader(protocolNamed('multipaxos'), {
    nodes,
    clients: nextInteger(random, 1, 2),
    seed,
    network: fastNetwork(random),
    config: {
      ...randomConfig(random),
      quorum: randomQuorum(random, nodes),
      reads: nextItem(random, reads),
      ...elections(seed),
    },
  });
  const until = seconds * 1_000_000;
  const script: TimedCommand[] = [];
  for (let i = nextInteger(random, 4, 24); i > 0; i--) {
    script.push({ at: nextInteger(random, 0, until - 1), command: randomToleratedCommand(random, header, without) });
  }
  return { header, script: script.sort((a, b) => a.at - b.at), until };
}

function elections(seed: number): object {
  return { checkQuorum: (seed & 1) === 1, preVote: (seed & 2) === 2 };
}

function randomConfig(random: Random): Record<string, unknown> {
  const electionMin = nextInteger(random, 250_000, 800_000);
  return {
    window: nextItem(random, [1, 2, 4, 8, 16]),
    heartbeat: nextInteger(random, 60_000, 200_000),
    electionMin,
    electionMax: 2 * electionMin,
    retryAfter: nextInteger(random, 100_000, 400_000),
    tellAtOnce: nextFloat(random) < 0.6,
    followers: nextItem(random, ['forward', 'refuse']),
    lease: nextInteger(random, 100_000, 400_000),
    snapshotEvery: nextItem(random, [0, 1, 4, 15]),
    snapshotKeep: nextInteger(random, 0, 6),
    clientTimeout: nextInteger(random, 300_000, 1_000_000),
    load: {
      sessions: nextInteger(random, 1, 3),
      pause: nextInteger(random, 50_000, 500_000),
      transactions: nextInteger(random, 0, 60),
      reads: nextInteger(random, 20, 60),
      swaps: nextInteger(random, 0, 30),
      keys: nextInteger(random, 1, 3),
    },
  };
}

function randomQuorum(random: Random, nodes: number): object {
  const phase1 = nextInteger(random, 1, nodes);
  if (nextFloat(random) < 0.5) return { type: 'majority' };
  if (nodes % 2 === 0 && nextFloat(random) < 0.4) return { type: 'grid', rows: 2, columns: nodes / 2 };
  return { type: 'counted', phase1, phase2: nodes + 1 - phase1 };
}

/**
 * Returns a network with millisecond latencies, loss and duplication. Loss and duplication are often low or off,
 * because otherwise few values are chosen.
 */
function fastNetwork(random: Random): NetworkSettings {
  const min = nextInteger(random, 1_000, 20_000);
  return completeNetwork({
    latency: { distribution: 'uniform', min, max: min * nextInteger(random, 1, 8) },
    loss: { probability: nextItem(random, [0, 0.02, 0.15]) },
    duplication: { probability: nextItem(random, [0, 0.02, 0.15]) },
  });
}

/** Returns a command that the protocol must tolerate. The cluster may refuse it when it is executed. */
function randomToleratedCommand(random: Random, header: RunHeader, without: readonly string[]): Command {
  const node = randomServer(random, header);
  const actor = nextItem(random, actorsOf(header));
  switch (nextInteger(random, 0, 15)) {
    case 0:
    case 1:
      return { type: 'crash', node: actor, point: nextItem(random, crashPoints) };
    case 2:
    case 3:
    case 4:
      return { type: 'restart', node: actor, disk: 'kept' };
    case 5:
      return { type: 'restart', node, disk: 'erased' };
    case 6:
    case 7: {
      const groups: number[][] = [[], []];
      for (const one of actorsOf(header)) nextItem(random, groups).push(one);
      return { type: 'partition', groups };
    }
    case 8:
      return { type: 'partition', groups: [[...actorsOf(header)]] };
    case 9:
      return { type: 'cut-pattern', pattern: nextItem(random, cutFaults).name, nodes: [node] };
    case 10:
      return { type: 'mend' };
    case 11: {
      const fault = nextItem(
        random,
        nodeFaults.filter(({ name, unsafe }) => !unsafe && !without.includes(name)),
      );
      return { type: 'fault', node: actor, fault: fault.name, settings: fault.swarm(random) };
    }
    case 12:
      return { type: 'request', node, request: { type: 'campaign' } };
    case 13:
      return { type: 'add' };
    case 14:
      return nextFloat(random) < 0.4
        ? { type: 'remove', node }
        : { type: 'request', node, request: { type: 'change-members', remove: [randomServer(random, header)] } };
    default:
      return { type: 'fire', node, timer: nextItem(random, ['election', 'retry', 'learn', 'join']) };
  }
}
