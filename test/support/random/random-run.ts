/** Seeded random runs: a header and a script that uses every fault of the engine. */
import { createHeader, type RunHeader } from '#cluster/setup/run.ts';
import type { TimedCommand } from '#cluster/script/scripted.ts';
import { restartDisks, crashPoints } from '#cluster/events/events.ts';
import type { Command } from '#cluster/commands/commands.ts';
import { hasMembership, randomActor, randomServer } from '#features/fuzz/sample-log.ts';
import {
  randomCut,
  randomPacketAction,
  randomIslands,
  randomLink,
  randomMend,
  randomNetwork,
  randomPattern,
} from '#features/fuzz/sample-network.ts';
import { randomFault, randomFire } from '#features/fuzz/sample-node.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { createRandom, nextFloat, nextInteger, nextItem, type Random } from '#util/random.ts';
import { randomLogCommand, randomLogConfig, randomLogHeader } from './random-log.ts';

export interface RandomRun {
  readonly header: RunHeader;
  readonly script: readonly TimedCommand[];
  /** End of the script, in virtual µs. */
  readonly until: number;
}

/** The number of packet commands in a run that starts in hold mode. */
const HANDLED = 24;

export interface RandomOptions {
  /** `mixed` makes every third seed Multi-Paxos. @default paxos */
  readonly protocol?: 'paxos' | 'multipaxos' | 'mixed';
  readonly unsafe?: boolean;
}

export function randomRun(seed: number, seconds = 20, options: RandomOptions = {}): RandomRun {
  const random = createRandom(seed, 0x7e57);
  const { protocol = 'paxos' } = options;
  const log = protocol === 'mixed' ? seed % 3 === 0 : protocol === 'multipaxos';
  const header = log ? randomLogHeader(seed, randomNetwork(random)) : randomPaxosHeader(seed, random);
  const until = seconds * 1_000_000;
  const script: TimedCommand[] = [];
  for (let i = nextInteger(random, 0, 25); i > 0; i--) {
    const at = nextInteger(random, 0, until - 1);
    script.push({ at, command: randomCommand(random, header, options) });
  }
  if (nextFloat(random) < 0.4) script.push(...randomHandling(random));
  return { header, script: script.sort((a, b) => a.at - b.at), until };
}

function randomPaxosHeader(seed: number, random: Random): RunHeader {
  return createHeader(protocolNamed('paxos'), {
    nodes: nextInteger(random, 1, 7),
    seed,
    config: {
      backoff: nextFloat(random) < 0.8,
      nacks: nextFloat(random) < 0.8,
      learnEvery: nextInteger(random, 200_000, 4_000_000),
    },
    network: randomNetwork(random),
    client: { enabled: nextFloat(random) < 0.8, interval: nextInteger(random, 50_000, 3_000_000), proposers: [] },
  });
}

/**
 * Returns a random command, which the cluster may refuse when it is executed.
 * @param unsafe allows lying, torn and erased disks
 */
export function randomCommand(random: Random, header: RunHeader, { unsafe = false }: RandomOptions = {}): Command {
  if (hasMembership(header) && nextFloat(random) < 0.4) return randomLogCommand(random, header);
  const node = hasMembership(header) ? randomActor(random, header) : nextItem(random, header.nodes);
  switch (nextInteger(random, 0, 17)) {
    case 0:
      return { type: 'crash', node, point: nextItem(random, crashPoints) };
    case 1:
    case 2:
    case 3:
      return { type: 'restart', node, disk: unsafe ? nextItem(random, restartDisks) : 'kept' };
    case 4:
      return { type: 'partition', groups: randomIslands(random, header.nodes) };
    case 5:
      return { type: 'network', settings: randomNetwork(random) };
    case 6:
      return { type: 'client', settings: { interval: nextInteger(random, 20_000, 2_000_000) } };
    case 7:
      return {
        type: 'configure',
        config: hasMembership(header) ? randomLogConfig(random) : { backoff: nextFloat(random) < 0.7 },
      };
    case 8:
      return { type: 'propose', node: randomServer(random, header) };
    case 9:
      return randomLink(random, header);
    case 10:
      return randomCut(random, header);
    case 11:
      return randomPattern(random, header);
    case 12:
      return randomMend(random, header);
    case 13:
    case 14:
      return randomFault(random, header, !unsafe);
    case 15:
      return { type: 'hold', on: nextFloat(random) < 0.4 };
    case 16:
      return randomPacketAction(random, nextItem(random, [40, 400, 4000]));
    default:
      return randomFire(random, header);
  }
}

/**
 * Returns commands that hold the run's first packets, whose numbers are predictable, and apply random actions to single
 * packets.
 */
function randomHandling(random: Random): TimedCommand[] {
  const at = nextInteger(random, 0, 1_000_000);
  const until = at + nextInteger(random, 1_000_000, 5_000_000);
  const hands = Array.from({ length: HANDLED }, () => ({
    at: nextInteger(random, at, until + 200_000),
    command: randomPacketAction(random, 30),
  }));
  return [{ at, command: { type: 'hold', on: true } }, ...hands, { at: until, command: { type: 'hold', on: false } }];
}
