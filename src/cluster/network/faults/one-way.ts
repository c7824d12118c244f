import { ACTORS_MAX } from '#protocols/kit/protocol.ts';
import { directionsWhere } from '../topology.ts';
import type { CutFault } from './fault.ts';

export const oneWay: CutFault = {
  kind: 'cut',
  name: 'one-way',
  label: 'Mute',
  meaning: 'What these nodes send is lost, though they receive everything.',
  fields: {},
  picks: { min: 1, max: ACTORS_MAX, cluster: 2 },
  clients: true,
  links: (all, picked) => directionsWhere(all, (from) => picked.includes(from)),
};
