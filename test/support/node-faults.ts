import { crashPoints, restartDisks } from '#cluster/events/events.ts';
import type { Command } from '#cluster/commands/commands.ts';
import type { RunHeader } from '#cluster/setup/run.ts';
import { hasMembership } from '#features/fuzz/sample-log.ts';
import { randomFault, randomFire, randomNode } from '#features/fuzz/sample-node.ts';
import { nextInteger, nextItem, type Random } from '#util/random.ts';
import { randomLogCommand } from './random/random-log.ts';

export function randomNodeCommand(random: Random, header: RunHeader): Command {
  const node = randomNode(random, header);
  switch (nextInteger(random, 0, 9)) {
    case 0:
    case 1:
    case 2:
      return randomFault(random, header, false);
    case 3:
      return randomFire(random, header);
    case 4:
      return { type: 'crash', node, point: nextItem(random, crashPoints) };
    case 5:
    case 6:
    case 7:
    case 8:
      return { type: 'restart', node, disk: nextItem(random, restartDisks) };
    default:
      return hasMembership(header) ? randomLogCommand(random, header) : { type: 'propose', node };
  }
}
