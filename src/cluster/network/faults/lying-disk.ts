import { nextFloat } from '#util/random.ts';
import type { NodeFault } from './fault.ts';

/** Models a drive with a volatile write cache. A crash loses promises that other nodes rely on. */
export const lyingDisk: NodeFault = {
  kind: 'node',
  unsafe: true,
  name: 'lying-disk',
  label: 'Lying disk',
  letter: 'LD',
  meaning:
    'The disk reports syncs that it has not done, and a crash loses what was saved. Consensus is not safe on such a disk.',
  fields: {
    lies: {
      type: 'choice',
      label: 'Sync',
      choices: [
        { value: 'no', label: 'Honest' },
        { value: 'yes', label: 'Lies' },
      ],
      default: 'no',
      meaning: 'Whether a crash can lose what the disk reported as synced.',
    },
  },
  offers: [{ label: 'Disk that lies about syncs', settings: { lies: 'yes' } }],
  active: ({ lies }) => lies === 'yes',
  describe: ({ lies }) => (lies === 'yes' ? 'has a disk that lies about its syncs' : 'has an honest disk'),
  apply(_settings, conditions) {
    conditions.diskLies = true;
  },
  swarm: (random) => ({ lies: nextFloat(random) < 0.5 ? 'no' : 'yes' }),
};
