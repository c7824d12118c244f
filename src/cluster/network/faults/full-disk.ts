import { nextFloat } from '#util/random.ts';
import type { NodeFault } from './fault.ts';

export const fullDisk: NodeFault = {
  kind: 'node',
  unsafe: false,
  name: 'full-disk',
  label: 'Full disk',
  letter: 'FD',
  meaning: 'The next save fails and crashes the node, which must not continue without it.',
  fields: {
    full: {
      type: 'choice',
      label: 'Disk',
      choices: [
        { value: 'no', label: 'Has room' },
        { value: 'yes', label: 'Full' },
      ],
      default: 'no',
      meaning: 'Whether there is room for another save.',
    },
  },
  offers: [{ label: 'Full disk', settings: { full: 'yes' } }],
  active: ({ full }) => full === 'yes',
  describe: ({ full }) => (full === 'yes' ? 'has a full disk' : 'has room on its disk'),
  apply(_settings, conditions) {
    conditions.diskFull = true;
  },
  swarm: (random) => ({ full: nextFloat(random) < 0.5 ? 'no' : 'yes' }),
};
