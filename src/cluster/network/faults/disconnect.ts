import { nextFloat } from '#util/random.ts';
import type { LinkFault } from './fault.ts';

export const disconnect: LinkFault = {
  kind: 'link',
  name: 'disconnect',
  since: 4,
  connections: true,
  label: 'Disconnects',
  meaning:
    'Connections between servers break, and both ends notice. Without TCP, only protocols that need packets in order have any.',
  fields: {
    share: {
      type: 'number',
      label: 'Disconnects',
      unit: 'share',
      min: 0,
      max: 1,
      default: 0,
      meaning: 'The share of the packets between two servers that break their connection.',
    },
  },
  short: { field: 'share' },
  active: ({ share }) => (share as number) > 0,
  judge(settings, random, judgement) {
    if (nextFloat(random) < (settings.share as number)) judgement.broken = true;
  },
  swarm: (random) => ({ share: nextFloat(random) < 0.4 ? 0 : nextFloat(random) * 0.1 }),
};
