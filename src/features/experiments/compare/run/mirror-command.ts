import { CommandError } from '#cluster/commands/command-error.ts';
import { commandSchema, type Command, type CommandType } from '#cluster/commands/commands.ts';
import type { Groups } from '#cluster/network/topology.ts';
import { isClient, type NodeId } from '#protocols/kit/protocol.ts';
import { commandFor } from '#scenario/comparisons/translate.ts';
import { lastCrashedLeader, leaderFault, journalWithLeaderPlaceholders } from '#cluster/script/leader-faults.ts';
import { namesLeader } from '#cluster/script/leader-placeholder.ts';
import type { Run } from '#cluster/setup/run.ts';
import type { ComparedCluster } from './cluster.ts';
import { leaderOf } from '#cluster/world/leader.ts';

/** Commands specific to one cluster's packets, timers or settings. */
const CLUSTER_SPECIFIC: ReadonlySet<CommandType> = new Set(['packet', 'fire', 'configure', 'client']);

/**
 * Returns the equivalent command for another cluster, or null if the command is cluster-specific.
 * @param source the run that has just executed the command
 * @throws CommandError if the protocol has no equivalent.
 */
export function mirrorCommand(
  command: Command,
  source: Run,
  { cluster: { scheduler }, measures: { world } }: ComparedCluster,
): Command | null {
  const { protocol, actors } = scheduler;
  if (CLUSTER_SPECIFIC.has(command.type)) return null;
  if ('leader' in command && command.leader !== undefined) {
    const leader = leaderOf(world);
    if (leader === null) throw new CommandError(protocol.leaders ? 'no server leads now' : 'it has no leader');
    return leaderFault(command.type, leader.node, world.groups);
  }
  if (command.type === 'restart' && namesLeader(journalWithLeaderPlaceholders(source).at(-1)?.command))
    return { ...command, node: lastCrashedLeader(scheduler) ?? command.node };
  if (command.type === 'partition')
    return { type: 'partition', groups: groupsOf(command.groups, actors).map((group) => [...group]) };
  const translated = commandFor(protocol, command);
  if (typeof translated === 'string') throw new CommandError(`this ${translated}`);
  const parsed = commandSchema.safeParse(translated);
  if (parsed.success) return parsed.data;
  throw new CommandError(`${protocol.title} has no such command`);
}

/** Adapts islands to another cluster: absent nodes are dropped, and unlisted servers join the largest island. */
function groupsOf(groups: Groups, actors: readonly NodeId[]): Groups {
  const there = groups
    .map((group) => group.filter((node) => actors.includes(node)))
    .filter((group) => group.length > 0);
  const named = new Set(there.flat());
  const others = actors.filter((node) => !isClient(node) && !named.has(node));
  const largest = there.reduce<readonly NodeId[]>((best, group) => (group.length > best.length ? group : best), []);
  if (largest.length === 0) return [actors];
  return there.map((group) => (group === largest ? [...group, ...others] : group));
}
