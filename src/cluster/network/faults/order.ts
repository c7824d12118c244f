import { nextFloat } from '#util/random.ts';
import type { LinkFault } from './fault.ts';

/** The arrival time of the direction's last packet, µs. */
interface OrderMemory {
  due: number;
}

/** In FIFO mode a packet waits for the previous one, even if that one is lost. */
export const order: LinkFault<OrderMemory> = {
  kind: 'link',
  name: 'order',
  label: 'Reordering',
  meaning: 'Packets can overtake each other, unless the link preserves their order.',
  fields: {
    ordering: {
      type: 'choice',
      label: 'Reordering',
      choices: [
        { value: 'free', label: 'Packets overtake' },
        { value: 'fifo', label: 'In order (FIFO)' },
      ],
      default: 'free',
      meaning: 'Whether a packet may arrive before one that was sent earlier on the same direction of a link.',
    },
  },
  short: { field: 'ordering' },
  active: ({ ordering }) => ordering === 'fifo',
  memory: () => ({ due: 0 }),
  judge(_settings, _random, judgement, memory) {
    if (judgement.overflow) return;
    judgement.latency = Math.max(judgement.latency, memory.due - judgement.sentAt);
    memory.due = judgement.sentAt + judgement.latency;
  },
  swarm: (random) => ({ ordering: nextFloat(random) < 0.7 ? 'free' : 'fifo' }),
};
