import type { RunEvent } from '../events/events.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { cutOff } from '../network/topology.ts';

/** Returns the nodes that a fault strikes: none for a repair or a network-wide change, and `null` for other events. */
export function struckBy(event: RunEvent): readonly NodeId[] | null {
  switch (event.type) {
    case 'crash':
    case 'fault':
      return [event.node];
    case 'start':
      return event.disk === 'new' || event.at === 0 ? null : [];
    case 'partition':
      return cutOff(event.groups).flat();
    case 'cut': {
      const ends = [...new Set(event.links.flatMap(({ from, to }) => [from, to]))];
      const common = ends.filter((node) => event.links.every(({ from, to }) => from === node || to === node));
      return common.length > 0 ? common : ends;
    }
    case 'mend':
    case 'hold':
      return [];
    case 'network':
    case 'link':
      // At time 0, these events are initial setup, not faults.
      return event.at === 0 ? null : [];
    default:
      return null;
  }
}
