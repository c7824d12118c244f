import { directionsWhere } from '../topology.ts';
import type { CutFault } from './fault.ts';

export const ring: CutFault = {
  kind: 'cut',
  name: 'ring',
  label: 'Ring',
  meaning: 'Each node reaches only its two neighbours by number; the last and the first are neighbours.',
  fields: {},
  picks: { min: 0, max: 0, cluster: 4 },
  clients: false,
  links: (all) =>
    directionsWhere(all, (from, to) => {
      const apart = Math.abs(all.indexOf(from) - all.indexOf(to));
      return apart !== 1 && apart !== all.length - 1;
    }),
};
