import { nextFloat } from '#util/random.ts';
import type { LinkFault } from './fault.ts';

export const loss: LinkFault = {
  kind: 'link',
  name: 'loss',
  label: 'Loss',
  meaning: 'Some packets are lost on the way, independently of each other.',
  fields: {
    probability: {
      type: 'number',
      label: 'Loss',
      unit: 'share',
      min: 0,
      max: 1,
      default: 0,
      meaning: 'The share of the packets on a link that are lost.',
    },
  },
  short: { field: 'probability' },
  active: ({ probability }) => (probability as number) > 0,
  blocks: ({ probability }) => probability === 1,
  judge(settings, random, judgement) {
    if (nextFloat(random) < (settings.probability as number)) judgement.lost = true;
  },
  swarm: (random) => ({ probability: nextFloat(random) < 0.3 ? 0 : nextFloat(random) * 0.5 }),
};
