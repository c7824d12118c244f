import { nextFloat, nextInteger } from '#util/random.ts';
import type { NodeFault } from './fault.ts';

/** A step's effects after its save wait for the sync, and so do new inputs. */
export const slowDisk: NodeFault = {
  kind: 'node',
  unsafe: false,
  name: 'slow-disk',
  label: 'Slow disk',
  letter: 'SD',
  meaning:
    'Every save takes time to sync. Until then a crash loses the save, and by default the node does nothing else.',
  fields: {
    sync: {
      type: 'number',
      label: 'Sync time',
      unit: 'µs',
      min: 0,
      max: 60_000_000,
      default: 0,
      meaning: 'How long a sync takes.',
    },
  },
  offers: [
    { label: 'Slow disk: 300 ms per sync', settings: { sync: 300_000 } },
    { label: 'Slow disk: 2 s per sync', settings: { sync: 2_000_000 } },
  ],
  active: ({ sync }) => (sync as number) > 0,
  describe: (settings, time) => `has a disk that takes ${time(settings.sync as number)} to sync`,
  ended: 'has a fast disk',
  apply(settings, conditions) {
    conditions.diskDelay = settings.sync as number;
  },
  swarm: (random) => ({ sync: nextFloat(random) < 0.3 ? 0 : nextInteger(random, 1, 500_000) }),
};
