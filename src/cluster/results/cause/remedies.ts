/** What ends a cause: just enough of it, as actions of the window and as commands. */
import type { NodeId } from '#protocols/kit/protocol.ts';
import type { Command } from '../../commands/commands.ts';
import { linkFaults, nodeFaults } from '../../network/faults/registry.ts';
import { conditionsOf } from '../../network/faults/conditions.ts';
import { defaultsOf, type NodeConditions } from '../../network/faults/fault.ts';
import { defaultNetwork, type NetworkSettings } from '../../network/settings.ts';
import { directionOf } from '../../network/topology.ts';
import { fittedConfig } from '../../setup/fit-timers.ts';
import type { World } from '../../world/world.ts';
import type { Cause } from './cause.ts';

/** A fix to offer the user: the ID of a registered action, and its target node. */
export interface Remedy {
  readonly action: 'heal' | 'restart' | 'mend-disk' | 'mend-clock' | 'end-loss' | 'fit-timers' | 'back-off';
  readonly node: NodeId | null;
}

const HEAL: Remedy = { action: 'heal', node: null };

/** Returns the remedies that end the cause together; none if only waiting helps, or nothing does. */
export function remediesOf(cause: Cause, world: World): Remedy[] {
  const isDown = (node: NodeId): boolean => world.nodes.get(node)?.up === false;
  const each = (action: Remedy['action'], nodes: readonly NodeId[]): Remedy[] =>
    nodes.map((node) => ({ action, node }));
  switch (cause.kind) {
    case 'no-quorum': {
      const { nodes, members, needed, down, cutOff, voteless, frozen } = cause;
      const able = (some: readonly NodeId[]) =>
        some.filter((node) => world.nodes.has(node) && !voteless.includes(node));
      const missing = (needed ?? members.length) - nodes.length;
      const healed = able(cutOff).filter((node) => !down.includes(node) && !frozen.includes(node));
      const near = able(down).filter((node) => !cutOff.includes(node));
      if (healed.length >= missing) return [HEAL];
      if (near.length >= missing) return each('restart', near.slice(0, missing));
      const far = able(down).slice(0, missing - healed.length);
      // Frozen servers resume by themselves. Those without a vote need a quorum to get it back.
      if (healed.length + far.length + frozen.length < missing && needed !== null) return [];
      return [...(cutOff.length > 0 ? [HEAL] : []), ...each('restart', far)];
    }
    case 'no-learner':
      return cause.learners.every(isDown) ? each('restart', cause.learners.slice(0, 1)) : [HEAL];
    case 'unreachable':
      return cause.state === 'cut off' ? [HEAL] : each('restart', cause.nodes.filter(isDown).slice(0, 1));
    case 'disk':
      return each('mend-disk', cause.nodes);
    case 'timeout':
      return [
        ...each(
          'mend-clock',
          cause.nodes.filter((node) => mendingOfClock(world, node).length > 0),
        ),
        ...(fittedConfig(world) === null ? [] : [{ action: 'fit-timers', node: null } as const]),
      ];
    case 'loss':
      return endOfLoss(world).length === 0 ? [] : [{ action: 'end-loss', node: null }];
    case 'duel':
      return lacksBackoff(world) ? [{ action: 'back-off', node: null }] : [];
    default:
      return [];
  }
}

export function lacksBackoff({ config }: Pick<World, 'config'>): boolean {
  return (config as { readonly backoff?: boolean }).backoff === false;
}

/** Returns the commands that switch off whatever loses packets, in the network and on single links. */
export function endOfLoss({ network, links }: Pick<World, 'network' | 'links'>): Command[] {
  const mended = (settings: NetworkSettings): NetworkSettings | null => {
    const lossy = linkFaults.filter(({ name, blocks, active }) => blocks && settings[name] && active(settings[name]));
    return lossy.length === 0 ? null : Object.fromEntries(lossy.map(({ name }) => [name, defaultNetwork()[name]!]));
  };
  const whole = mended(network);
  return [
    ...(whole === null ? [] : [{ type: 'network', settings: whole } as const]),
    ...[...links].flatMap(([key, own]): Command[] => {
      const settings = mended(own);
      return settings === null ? [] : [{ type: 'link', ...directionOf(key), settings }];
    }),
  ];
}

/** Returns the commands that make a node's disk fast and roomy, and restart it if a full disk has ended it. */
export function mendingOfDisk(world: Pick<World, 'nodes'>, node: NodeId): Command[] {
  const commands = endOfFaults(world, node, ({ diskDelay, diskFull }) => diskDelay > 0 || diskFull);
  return commands.length > 0 && world.nodes.get(node)!.error !== null
    ? [...commands, { type: 'restart', node, disk: 'kept' }]
    : commands;
}

/** Returns the commands that set a node's fast clock to the normal speed. */
export function mendingOfClock(world: Pick<World, 'nodes'>, node: NodeId): Command[] {
  return endOfFaults(world, node, ({ clockRate }) => clockRate > 1);
}

function endOfFaults(
  { nodes }: Pick<World, 'nodes'>,
  node: NodeId,
  hurts: (conditions: NodeConditions) => boolean,
): Command[] {
  return nodeFaults.flatMap((fault): Command[] => {
    const settings = nodes.get(node)?.faults.get(fault.name);
    if (settings === undefined || !hurts(conditionsOf({ [fault.name]: settings }))) return [];
    return [{ type: 'fault', node, fault: fault.name, settings: defaultsOf(fault) }];
  });
}
