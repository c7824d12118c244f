import { nextFloat } from '#util/random.ts';
import type { LinkFault } from './fault.ts';

export const corruption: LinkFault = {
  kind: 'link',
  name: 'corruption',
  label: 'Corruption',
  meaning: 'One bit of a packet is flipped. The receiver finds a wrong checksum and drops the packet.',
  fields: {
    share: {
      type: 'number',
      label: 'Corruption',
      unit: 'share',
      min: 0,
      max: 1,
      default: 0,
      meaning: 'The share of the packets on a link that arrive with a flipped bit.',
    },
  },
  short: { field: 'share' },
  active: ({ share }) => (share as number) > 0,
  blocks: ({ share }) => share === 1,
  judge(settings, random, judgement) {
    if (nextFloat(random) < (settings.share as number)) judgement.corrupted = true;
  },
  swarm: (random) => ({ share: nextFloat(random) < 0.6 ? 0 : nextFloat(random) * 0.3 }),
};
