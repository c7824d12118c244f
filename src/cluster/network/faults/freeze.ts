import { nextInteger } from '#util/random.ts';
import type { NodeFault } from './fault.ts';

export const freeze: NodeFault = {
  kind: 'node',
  unsafe: false,
  name: 'freeze',
  label: 'Freeze',
  letter: 'F',
  meaning:
    'The node pauses for a while, and then continues without having noticed, as after a long garbage collection.',
  fields: {
    duration: {
      type: 'number',
      label: 'Duration',
      unit: 'µs',
      min: 1000,
      max: 600_000_000,
      default: 5_000_000,
      meaning: 'How long the node pauses, from the moment of the command.',
    },
  },
  offers: [
    { label: 'Freeze for 2 s', settings: { duration: 2_000_000 } },
    { label: 'Freeze for 10 s', settings: { duration: 10_000_000 } },
  ],
  active: () => true,
  describe: (settings, time) => `is frozen for ${time(settings.duration as number)}`,
  apply() {},
  freeze: (settings) => settings.duration as number,
  swarm: (random) => ({ duration: nextInteger(random, 1000, 4_000_000) }),
};
