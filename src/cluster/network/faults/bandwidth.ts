import { nextFloat, nextInteger } from '#util/random.ts';
import type { LinkFault } from './fault.ts';

/** The departure times of the queued packets, µs, ascending. */
interface QueueMemory {
  leaves: number[];
}

/** Packets leave one at a time, and are dropped when the queue is full. Uses no randomness. */
export const bandwidth: LinkFault<QueueMemory> = {
  kind: 'link',
  name: 'bandwidth',
  label: 'Bandwidth',
  meaning:
    'Links carry a limited number of bytes per second. Packets queue at the sender, and are dropped when the queue is full.',
  fields: {
    rate: {
      type: 'number',
      label: 'Bandwidth',
      unit: 'bytes/s',
      min: 0,
      max: 1_000_000_000,
      default: 0,
      meaning: 'Bytes per second that a link carries in each direction; 0 means no limit.',
    },
    queue: {
      type: 'number',
      label: 'Queue',
      unit: 'packets',
      min: 1,
      max: 10_000,
      default: 100,
      meaning: 'How many packets can wait at the sender. Further packets are dropped.',
    },
  },
  short: { field: 'rate' },
  active: ({ rate }) => (rate as number) > 0,
  memory: () => ({ leaves: [] }),
  judge(settings, _random, judgement, memory) {
    const { leaves } = memory;
    const { sentAt } = judgement;
    let gone = 0;
    while (gone < leaves.length && leaves[gone]! <= sentAt) gone++;
    if (gone > 0) leaves.splice(0, gone);
    if (leaves.length >= (settings.queue as number)) {
      judgement.overflow = true;
      return;
    }
    const from = leaves.at(-1) ?? sentAt;
    const left = from + Math.ceil((judgement.bytes * 1_000_000) / (settings.rate as number));
    leaves.push(left);
    judgement.latency += left - sentAt;
  },
  swarm: (random) => ({
    rate: nextFloat(random) < 0.7 ? 0 : nextInteger(random, 50, 5000),
    queue: nextInteger(random, 1, 30),
  }),
};
