import { packetActions, type Command } from '#cluster/commands/commands.ts';
import { actorsOf, type RunHeader } from '#cluster/setup/run.ts';
import type { TimedCommand } from '#cluster/script/scripted.ts';
import { randomNetwork } from '#features/fuzz/sample-network.ts';
import { cutFaults } from '#cluster/network/faults/registry.ts';
import { createRandom, nextFloat, nextInteger, nextItem, type Random } from '#util/random.ts';
import { randomNodeCommand } from '../node-faults.ts';
import { randomCommand, randomRun, type RandomRun } from './random-run.ts';

export function wildRun(seed: number, seconds: number): RandomRun {
  const { header } = randomRun(seed, 1, { protocol: 'mixed' });
  const random = createRandom(seed, 0x317d);
  const until = seconds * 1_000_000;
  const script: TimedCommand[] = [];
  for (let i = nextInteger(random, 5, 40); i > 0; i--) {
    script.push({ at: nextInteger(random, 0, until - 1), command: wildCommand(random, header) });
  }
  return { header, script: script.sort((a, b) => a.at - b.at), until };
}

/** Returns a random command, which the cluster may refuse when it is executed. */
export function wildCommand(random: Random, header: RunHeader): Command {
  const nodes = actorsOf(header);
  if (nodes.length < 2)
    return nextFloat(random) < 0.5 ? randomNodeCommand(random, header) : randomCommand(random, header);
  const from = nextItem(random, nodes);
  const to = nextItem(
    random,
    nodes.filter((node) => node !== from),
  );
  switch (nextInteger(random, 0, 11)) {
    case 0:
      return { type: 'cut', links: [{ from, to }] };
    case 1: {
      const { name } = nextItem(random, cutFaults);
      return { type: 'cut-pattern', pattern: name, nodes: nextFloat(random) < 0.5 ? [from] : [from, to] };
    }
    case 2:
      return { type: 'mend' };
    case 3:
      return { type: 'link', from, to, settings: nextFloat(random) < 0.7 ? randomNetwork(random) : null };
    case 4:
      return { type: 'hold', on: nextFloat(random) < 0.4 };
    case 5:
    case 6: {
      const action = nextItem(random, packetActions);
      return { type: 'packet', packet: nextInteger(random, 1, 600), action, by: nextInteger(random, 1, 3_000_000) };
    }
    case 7:
    case 8:
    case 9:
      return randomNodeCommand(random, header);
    default:
      return randomCommand(random, header);
  }
}
