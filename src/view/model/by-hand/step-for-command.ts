import { stepForLinks } from '#cluster/by-hand/link-step.ts';
import { stepForPartition } from '#cluster/by-hand/partition-step.ts';
import { handViewOf, stepForPacket } from '#cluster/world/by-hand/world-view.ts';
import type { World } from '#cluster/world/world.ts';
import { regionNamed } from '#cluster/network/regions.ts';
import type { Direction } from '#cluster/network/topology.ts';
import { isClient, type NodeId } from '#protocols/kit/protocol.ts';
import type { TraceStep } from '#protocols/kit/trace.ts';
import { clientIn } from '#protocols/log-service/hand/standing.ts';
import type { LogRequest } from '#protocols/log-service/log-request.ts';
import { actingServer, hasLogSteps, hasRequestSteps } from './acting-server.ts';
import { leaderOf } from '../leader.ts';
import type { CommandInput } from '#cluster/commands/moves.ts';

/** Returns the step of a trace that does what a command does; `null` if a trace cannot say it. */
export function stepForCommand(world: World, command: CommandInput): TraceStep | null {
  if (command.type === 'packet') {
    const { action } = command;
    const packet = world.packets.get(command.packet);
    const isStep = action === 'deliver' || action === 'drop' || action === 'duplicate';
    return isStep && packet !== undefined ? stepForPacket(world, packet, action) : null;
  }
  if (command.type === 'partition') return stepForPartition(command.groups as NodeId[][], world.groups);
  if (command.type === 'cut' || command.type === 'mend')
    return command.links === undefined ? { type: 'mend' } : stepForLinks(command.type, command.links as Direction[]);
  if (command.type === 'cut-off-region') {
    const nodes = regionNamed(world.regions, command.region)?.nodes ?? [];
    return nodes.length === 0 ? null : { type: 'cut-off', nodes };
  }
  if (command.type === 'restore-region') return onlyHeals(world, command.region) ? { type: 'heal' } : null;
  if (!('node' in command) || typeof command.node !== 'number') return null;
  const { node } = command;
  switch (command.type) {
    case 'crash': {
      const { type, node: _node, point = 'now', ...manner } = command;
      return point === 'now' && !isClient(node) && Object.keys(manner).length === 0 ? { type, nodes: [node] } : null;
    }
    case 'restart': {
      const { type, disk = 'kept' } = command;
      if (isClient(node) || (disk !== 'kept' && disk !== 'erased')) return null;
      return { type, nodes: [node], ...(disk === 'erased' && { erased: true }) };
    }
    case 'request':
      return hasLogSteps(world) || hasRequestSteps(world)
        ? stepForRequest(world, node, command.request as LogRequest<unknown>)
        : null;
    case 'fire':
      return { type: 'timeout', node, timer: command.timer };
    case 'propose': {
      const { type, value, slot } = command;
      return value === undefined ? null : { type, node, value, ...(slot !== undefined && { slot }) };
    }
    default:
      return null;
  }
}

function stepForRequest(world: World, node: NodeId, request: LogRequest<unknown>): TraceStep | null {
  if (request.type === 'campaign') return { type: 'ask-votes', node, to: [] };
  // A step cannot name a way to read.
  if (request.type !== 'operate' || request.reads !== undefined) return null;
  // A step finds the client of a transaction only if a step began it.
  const begun = clientIn(handViewOf(world), node)?.transactions ?? [];
  if ('transaction' in request.operation && !begun.includes(request.operation.transaction)) return null;
  const running = [...world.nodes.values()].find((one) => one.up && !isClient(one.node));
  const server = request.server ?? leaderOf(world)?.node ?? actingServer(world) ?? running?.node;
  return server === undefined ? null : { type: 'operate', node: server, operation: { ...request.operation } };
}

/** Whether restoring a region, or all of them, leaves one island and restarts no node. */
function onlyHeals({ regions, groups, nodes }: World, name: string | undefined): boolean {
  const restored = name === undefined ? groups.flat() : (regionNamed(regions, name)?.nodes ?? []);
  const others = groups.filter((group) => group.some((node) => !restored.includes(node)));
  return groups.length > 1 && others.length <= 1 && restored.every((node) => nodes.get(node)?.up);
}
