import { nextFloat, nextInteger } from '#util/random.ts';
import type { LinkFault } from './fault.ts';
import { LATENCY_MAX_US } from './latency.ts';

export const jitter: LinkFault = {
  kind: 'link',
  name: 'jitter',
  label: 'Jitter',
  meaning: 'Adds a random delay to the latency of each packet.',
  fields: {
    max: {
      type: 'number',
      label: 'Jitter',
      unit: 'µs',
      min: 0,
      max: LATENCY_MAX_US,
      default: 0,
      meaning: 'The maximum extra delay, drawn uniformly for each packet.',
    },
  },
  short: { field: 'max' },
  active: ({ max }) => (max as number) > 0,
  judge(settings, random, judgement) {
    judgement.latency += nextInteger(random, 0, settings.max as number);
  },
  swarm: (random) => ({ max: nextFloat(random) < 0.6 ? 0 : nextInteger(random, 1, 400_000) }),
};
