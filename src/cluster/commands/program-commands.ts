import { isClient, nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import type { Groups } from '../network/topology.ts';
import { whyUnavailable, type Feature } from '#protocols/program/availability.ts';
import { programOf } from '#protocols/program/config.ts';
import { companionsOf } from '#protocols/program/names.ts';
import { OUTPUT_TIMER } from '#protocols/program/server-state.ts';
import type { Cluster } from '../state/cluster.ts';
import { CommandError } from './command-error.ts';
import type { Command, OutputCommand } from './commands.ts';

/** Explains why a run's program rules a command out; `null` if it does not, or if the run has no program. */
export function whyRefused(run: Parameters<typeof programOf>[0], command: Command): string | null {
  const feature = featureOf(command);
  return feature && whyUnavailable(run, feature);
}

function featureOf(command: Command): Feature | null {
  if (command.type === 'add' || command.type === 'remove' || command.type === 'retire') return 'members';
  if (!('node' in command) || isClient(command.node)) return null;
  switch (command.type) {
    case 'crash':
      return command.point === 'now' ? null : 'crash-points';
    case 'restart':
      return command.disk === 'last-lost' || command.disk === 'last-torn' ? 'damaged-disk' : null;
    case 'fault':
      return 'node-faults';
    case 'fire':
      return 'timers';
    default:
      return null;
  }
}

/**
 * Handles an `output` command. The host reads the lines from the journal; a wall-clock server gets a step in which to
 * send them.
 */
export function takeOutput(cluster: Cluster, { node, stdout = [] }: OutputCommand): void {
  const program = programOf(cluster.header);
  const state = cluster.stateOf(node);
  if (program === null || isClient(node) || !state.up) throw new CommandError(`${nameOf(node)} runs no program`);
  if (program.mode === 'wall-clock' && stdout.length > 0)
    state.inputs.push({ type: 'fire', at: cluster.now, timer: OUTPUT_TIMER });
}

/** Puts a program's unlisted clients, and the clients of an isolated leader, in their server's partition group. */
export function withCompanions({ header, actors }: Cluster, groups: Groups, leader?: NodeId): Groups {
  const following = companionsOf(header.protocol, actors, leader === undefined ? [] : [leader]);
  const listed = groups.flat().filter((node) => !following.includes(node));
  return groups.map((group) => [
    ...group.filter((node) => !following.includes(node)),
    ...companionsOf(header.protocol, actors, group).filter((client) => !listed.includes(client)),
  ]);
}
