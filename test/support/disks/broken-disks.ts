import type { Command } from '#cluster/commands/commands.ts';
import type { RunHeader } from '#cluster/setup/run.ts';
import type { TimedCommand } from '#cluster/script/scripted.ts';
import { createRandom, nextInteger, nextItem } from '#util/random.ts';
import { randomRun } from '../random/random-run.ts';

export interface BrokenRun {
  readonly header: RunHeader;
  /** End of the script, in virtual µs. */
  readonly until: number;
}

/** A run in which disks sometimes lie or lose synced data. */
export function runWithBrokenDisks(seed: number, seconds: number, protocol: 'paxos' | 'multipaxos'): BrokenRun {
  const { header, script, until } = randomRun(seed, seconds, { protocol });
  const random = createRandom(seed, 30);
  const more: TimedCommand[] = [];
  for (let i = 0; i < 8; i++) {
    const at = nextInteger(random, 0, until - 1);
    const node = nextItem(random, header.nodes);
    const disk = nextItem(random, ['erased', 'last-lost', 'last-torn', 'kept'] as const);
    const commands: Command[] = [
      { type: 'fault', node, fault: 'lying-disk', settings: { lies: nextItem(random, ['yes', 'no']) } },
      { type: 'crash', node, point: 'now' },
      { type: 'restart', node, disk },
    ];
    for (const command of commands) more.push({ at, command });
  }
  return { header: { ...header, script: [...script, ...more].sort((a, b) => a.at - b.at) }, until };
}
