import type { RunEvent } from '#engine/cluster/events/events.ts';
import { listText } from '#kit/face/listing.ts';
import { nameOf, type NodeId } from '#kit/protocol.ts';
import { cutOff } from '#engine/network/topology.ts';
import { faultLabel } from '#engine/cluster/events/fault-text.ts';

export interface ServiceFault {
  readonly text: string;
  /** The affected nodes; empty for a repair or a network-wide change. */
  readonly nodes: readonly NodeId[];
}

export function faultOf(event: RunEvent): ServiceFault | null {
  switch (event.type) {
    case 'crash':
    case 'fault':
      return { text: faultLabel(event), nodes: [event.node] };
    case 'start':
      return event.disk === 'new' || event.at === 0 ? null : { text: faultLabel(event), nodes: [] };
    case 'partition': {
      const nodes = cutOff(event.groups).flat();
      return { text: faultLabel(event, nodes.length === 0 ? '' : listText(nodes.map(nameOf))), nodes };
    }
    case 'cut': {
      const ends = [...new Set(event.links.flatMap(({ from, to }) => [from, to]))];
      const common = ends.filter((node) => event.links.every(({ from, to }) => from === node || to === node));
      return { text: faultLabel(event), nodes: common.length > 0 ? common : ends };
    }
    case 'mend':
    case 'hold':
      return { text: faultLabel(event), nodes: [] };
    case 'network':
    case 'link':
      // At time 0, these events are initial setup, not faults.
      return event.at === 0 ? null : { text: faultLabel(event), nodes: [] };
    default:
      return null;
  }
}
