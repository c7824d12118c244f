import type { Pattern } from '#cluster/script/patterns.ts';
import type { RunHeader } from '#cluster/setup/run.ts';
import type { ConditionalCommand } from '#cluster/script/scripted.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { createRandom, nextInteger, nextItem, type Random } from '#util/random.ts';
import { randomCommand } from './random-run.ts';

/** Returns random conditional commands. Most of their conditions are met within a few seconds. */
export function randomConditions(seed: number, header: RunHeader): ConditionalCommand[] {
  const random = createRandom(seed, 0xc0d);
  return Array.from({ length: nextInteger(random, 1, 6) }, () => ({
    when: {
      pattern: randomPattern(random, header),
      count: nextInteger(random, 1, 3),
      plus: nextInteger(random, 0, 2) === 0 ? nextInteger(random, 1, 600_000) : 0,
    },
    command: randomCommand(random, header),
  }));
}

function randomPattern(random: Random, header: RunHeader): Pattern {
  const node = nextInteger(random, 0, 3) === 0 ? nextItem(random, header.nodes) : null;
  switch (nextInteger(random, 0, 7)) {
    case 0:
      return { type: 'chosen', slot: null, value: null };
    case 1:
      return { type: 'learns', node, slot: null, value: null };
    case 2:
      return { type: 'saves', node };
    case 3:
      return node === null ? { type: 'leader-changes' } : { type: 'leads', node };
    case 4:
      return { type: nextItem(random, ['crashes', 'restarts', 'refused'] as const), node };
    default:
      return {
        type: 'message',
        kind: nextInteger(random, 0, protocolNamed(header.protocol).messages.length - 1),
        happens: nextItem(random, ['sent', 'delivered', 'lost'] as const),
        from: node,
        to: null,
      };
  }
}
