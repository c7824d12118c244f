import { nextInteger, nextItem } from '#util/random.ts';
import type { NodeFault } from './fault.ts';

const RATE_MAX = 16;

export const clock: NodeFault = {
  kind: 'node',
  unsafe: false,
  name: 'clock',
  label: 'Clock',
  letter: 'C',
  meaning: 'The node’s clock runs too slow or too fast, and so do timers that it sets from then on.',
  fields: {
    rate: {
      type: 'number',
      label: 'Clock rate',
      unit: '×',
      min: 1 / RATE_MAX,
      max: RATE_MAX,
      default: 1,
      meaning: 'Speed of its clock: at 0.5 every timer takes twice as long, at 2 half as long.',
    },
  },
  offers: [
    { label: 'Slow clock: half speed', settings: { rate: 0.5 } },
    { label: 'Slow clock: one tenth', settings: { rate: 0.1 } },
    { label: 'Fast clock: double speed', settings: { rate: 2 } },
    { label: 'Fast clock: ten times', settings: { rate: 10 } },
  ],
  active: ({ rate }) => rate !== 1,
  describe: (settings) =>
    `has a clock that runs at ${Math.round((settings.rate as number) * 1000) / 1000} times normal speed`,
  ended: 'has a correct clock',
  apply(settings, conditions) {
    conditions.clockRate = settings.rate as number;
  },
  swarm: (random) => ({
    rate: nextItem(random, [1, nextInteger(random, 1, 16), 1 / nextInteger(random, 1, 16)]),
  }),
};
