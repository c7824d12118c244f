/** The remedies that *Why?* offers, apart from those that have a control of their own. */
import { Clock, HardDrive, Shuffle, Wifi } from '@lucide/vue';
import type { Command } from '#cluster/commands/commands.ts';
import { endOfLoss, lacksBackoff, mendingOfClock, mendingOfDisk } from '#cluster/results/cause/remedies.ts';
import { nameOf } from '#protocols/kit/protocol.ts';
import type { Action, ActionContext } from './action.ts';

async function apply(run: ActionContext['run'], commands: readonly Command[], title: string): Promise<void> {
  for (const command of commands) if ((await run.command(command, title)) === null) return;
}

export const remedyActions: readonly Action[] = [
  {
    id: 'end-loss',
    group: 'Network',
    title: 'End the loss',
    meaning: 'Switches off whatever loses packets, in the network and on single links.',
    icon: Wifi,
    moves: ['network', 'link'],
    blocked: ({ run: { world } }) => (world !== null && endOfLoss(world).length > 0 ? null : 'No link loses packets.'),
    perform: ({ run }) => apply(run, endOfLoss(run.world!), 'End the loss'),
  },
  {
    id: 'mend-disk',
    group: 'Node',
    title: 'Mend the disk of',
    meaning: 'Ends a slow or full disk, and restarts a node that a full disk has crashed.',
    icon: HardDrive,
    moves: ['fault'],
    blocked: ({ run: { world }, node }) =>
      world !== null && node !== null && mendingOfDisk(world, node).length > 0
        ? null
        : 'Select a node whose disk is slow or full.',
    perform: ({ run, node }) => apply(run, mendingOfDisk(run.world!, node!), `Mend the disk of ${nameOf(node!)}`),
  },
  {
    id: 'mend-clock',
    group: 'Node',
    title: 'Mend the clock of',
    meaning: 'Sets a fast clock to the normal speed.',
    icon: Clock,
    moves: ['fault'],
    blocked: ({ run: { world }, node }) =>
      world !== null && node !== null && mendingOfClock(world, node).length > 0
        ? null
        : 'Select a node whose clock is fast.',
    perform: ({ run, node }) => apply(run, mendingOfClock(run.world!, node!), `Mend the clock of ${nameOf(node!)}`),
  },
  {
    id: 'back-off',
    group: 'Run',
    title: 'Turn on backoff',
    meaning: 'An overtaken proposer then waits for a random time, so that its rival can finish.',
    icon: Shuffle,
    moves: ['configure'],
    offered: ({ world }) => world !== null && lacksBackoff(world),
    blocked: ({ run: { world } }) => (world !== null && lacksBackoff(world) ? null : 'No backoff is turned off.'),
    perform: ({ run }) => apply(run, [{ type: 'configure', config: { backoff: true } }], 'Turn on backoff'),
  },
];
