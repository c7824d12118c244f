import type { Command } from '#cluster/commands/commands.ts';
import { crashPoints } from '#cluster/events/events.ts';
import { programNetwork } from '#cluster/setup/program.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { originalDefaultsOf, type FaultSettings } from '#cluster/network/faults/fault.ts';
import { nodeFaults } from '#cluster/network/faults/registry.ts';
import { directionsWhere } from '#cluster/network/topology.ts';
import { nextFloat, nextInteger, nextItem, type Random } from '#util/random.ts';
import type { ProgramFault } from './target.ts';

interface Aim {
  readonly random: Random;
  readonly nodes: readonly NodeId[];
  readonly node: NodeId;
  /** The run's unit of time, µs. */
  readonly pace: number;
}

const crash = (node: NodeId): Command => ({ type: 'crash', node, point: 'now' });
const network = (name: string, settings: FaultSettings): Command[] => [
  { type: 'network', settings: { [name]: settings } },
];
const fault = (node: NodeId, name: string, settings: FaultSettings): Command[] => [
  { type: 'fault', node, fault: name, settings },
];

export const strikes: { readonly [name in ProgramFault]: (aim: Aim) => Command[] } = {
  partition({ random, nodes, node }) {
    const side = nodes.filter((one) => one === node || (nodes.length > 3 && nextFloat(random) < 0.3));
    const rest = nodes.filter((one) => !side.includes(one));
    return rest.length === 0 ? [] : [{ type: 'partition', groups: [side, rest] }];
  },
  cut({ random, nodes, node }) {
    const isCut = nextItem<(from: NodeId, to: NodeId) => boolean>(random, [
      (from) => from === node,
      (_, to) => to === node,
      () => nextFloat(random) < 0.4,
    ]);
    const links = directionsWhere(nodes, isCut);
    return links.length === 0 ? [] : [{ type: 'cut', links }];
  },
  // Crashing all servers exposes unsaved state, since no peer can restore it.
  crash: ({ random, nodes, node }) =>
    nextFloat(random) < 0.25 ? nodes.map(crash) : [{ type: 'crash', node, point: nextItem(random, crashPoints) }],
  loss: ({ random }) => network('loss', { probability: nextItem(random, [0.1, 0.25, 0.5]) }),
  latency: ({ random, pace }) => network('latency', { max: pace / nextItem(random, [1, 2, 5, 10]) }),
  duplication: ({ random }) => network('duplication', { probability: nextItem(random, [0.1, 0.3]) }),
  clock: ({ random, node }) => fault(node, 'clock', { rate: nextItem(random, [0.25, 0.5, 2, 4]) }),
  freeze: ({ random, node, pace }) => fault(node, 'freeze', { duration: pace * nextInteger(random, 1, 3) }),
  'slow-disk': ({ random, node, pace }) => fault(node, 'slow-disk', { sync: pace / nextItem(random, [10, 50]) }),
  'lying-disk': ({ node }) => fault(node, 'lying-disk', { lies: 'yes' }),
  'erased-disk': ({ node }) => [crash(node), { type: 'restart', node, disk: 'erased' }],
};

/**
 * Returns the command that ends a fault, or null if none is needed. A command that is already a repair, such as a
 * restart, yields the same kind of repair.
 */
export function repairOf(command: Command, nodes: readonly NodeId[]): Command | null {
  switch (command.type) {
    case 'partition':
      return { type: 'partition', groups: [[...nodes]] };
    case 'cut':
    case 'mend':
      return { type: 'mend' };
    case 'crash':
    case 'restart':
      return { type: 'restart', node: command.node, disk: 'kept' };
    case 'link':
      return { ...command, settings: null };
    case 'packet':
      return command.action === 'hold' ? { type: 'hold', on: false } : null;
    case 'network': {
      const name = Object.keys(command.settings)[0]!;
      const healthy = Object.keys(command.settings[name]!).map((key) => [key, programNetwork[name]![key]!]);
      return network(name, Object.fromEntries(healthy) as FaultSettings)[0]!;
    }
    case 'fault':
      if (command.fault === 'freeze') return null;
      return { ...command, settings: originalDefaultsOf(nodeFaults.find(({ name }) => name === command.fault)!) };
    default:
      return null;
  }
}

/**
 * Returns the repairs still needed after these commands, except restarts: only the cluster knows which nodes are down.
 */
export function repairsAfter(commands: readonly Command[], nodes: readonly NodeId[]): Command[] {
  const due = new Map<string, Command>();
  for (const command of commands) {
    const repair = repairOf(command, nodes);
    if (repair !== null && repair.type !== 'restart') due.set(JSON.stringify(repair), repair);
    due.delete(JSON.stringify(command));
  }
  return [...due.values()];
}
