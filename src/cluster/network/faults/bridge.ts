import { directionsWhere } from '../topology.ts';
import type { CutFault } from './fault.ts';

export const bridge: CutFault = {
  kind: 'cut',
  name: 'bridge',
  label: 'Bridge',
  meaning: 'This node reaches all others, but they are split by number into two halves that cannot reach each other.',
  fields: {},
  picks: { min: 1, max: 1, cluster: 3 },
  clients: false,
  links(all, picked) {
    const others = all.filter((node) => !picked.includes(node));
    const lower = others.slice(0, Math.ceil(others.length / 2));
    return directionsWhere(others, (from, to) => lower.includes(from) !== lower.includes(to));
  },
};
