import type { RunEvent } from '#engine/cluster/events/events.ts';
import { listText } from '#kit/face/listing.ts';
import { nameOf, type NodeId } from '#kit/protocol.ts';
import { nodeFaultNamed } from '#engine/network/faults/conditions.ts';
import { cutOff } from '#engine/network/topology.ts';

export interface ServiceFault {
  readonly text: string;
  /** The affected nodes; empty for a repair or a network-wide change. */
  readonly nodes: readonly NodeId[];
}

export function faultOf(event: RunEvent): ServiceFault | null {
  switch (event.type) {
    case 'crash':
      return { text: `${nameOf(event.node)} down`, nodes: [event.node] };
    case 'start':
      return event.disk === 'new' || event.at === 0 ? null : { text: `${nameOf(event.node)} restarts`, nodes: [] };
    case 'partition': {
      const nodes = cutOff(event.groups).flat();
      return { text: nodes.length === 0 ? 'healed' : `${listText(nodes.map(nameOf))} cut off`, nodes };
    }
    case 'cut': {
      const ends = [...new Set(event.links.flatMap(({ from, to }) => [from, to]))];
      const common = ends.filter((node) => event.links.every(({ from, to }) => from === node || to === node));
      return { text: 'links cut', nodes: common.length > 0 ? common : ends };
    }
    case 'mend':
      return { text: 'mended', nodes: [] };
    case 'fault': {
      const label = nodeFaultNamed(event.fault)?.label.toLowerCase() ?? event.fault;
      return { text: `${nameOf(event.node)}: ${label}`, nodes: [event.node] };
    }
    case 'hold':
      return { text: event.on ? 'packets held' : 'packets released', nodes: [] };
    case 'network':
    case 'link':
      // At time 0, these events are initial setup, not faults.
      return event.at === 0 ? null : { text: 'network changed', nodes: [] };
    default:
      return null;
  }
}
