import { nextFloat } from '#util/random.ts';
import type { LinkFault } from './fault.ts';

/** The copy draws its latency and loss independently of the original. */
export const duplication: LinkFault = {
  kind: 'link',
  name: 'duplication',
  label: 'Duplication',
  meaning: 'Some packets arrive twice, independently of each other.',
  fields: {
    probability: {
      type: 'number',
      label: 'Duplication',
      unit: 'share',
      min: 0,
      max: 1,
      default: 0,
      meaning: 'The share of the packets on a link that arrive twice.',
    },
  },
  short: { field: 'probability' },
  active: ({ probability }) => (probability as number) > 0,
  judge(settings, random, judgement) {
    if (nextFloat(random) < (settings.probability as number)) judgement.duplicated = true;
  },
  swarm: (random) => ({ probability: nextFloat(random) < 0.3 ? 0 : nextFloat(random) * 0.4 }),
};
