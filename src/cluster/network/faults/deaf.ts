import { ACTORS_MAX } from '#protocols/kit/protocol.ts';
import { directionsWhere } from '../topology.ts';
import type { CutFault } from './fault.ts';

export const deaf: CutFault = {
  kind: 'cut',
  name: 'deaf',
  label: 'Deaf',
  meaning: 'These nodes receive nothing, though what they send arrives.',
  fields: {},
  picks: { min: 1, max: ACTORS_MAX, cluster: 2 },
  clients: true,
  links: (all, picked) => directionsWhere(all, (_from, to) => picked.includes(to)),
};
