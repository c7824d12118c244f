import { between, chance, releasedSamplers } from '#protocols/kit/config/sample.ts';
import { defineSettings, type ConfigOf } from '#protocols/kit/config/table.ts';
import { ProtocolError } from '#protocols/kit/protocol.ts';
import { nextFloat, nextInteger, type Random } from '#util/random.ts';
import type { ReadMode } from '../operation.ts';

const PERCENT = { type: 'integer', unit: 'percent', unitName: '%', min: 0, max: 100 } as const;

export const loadSettings = defineSettings(
  {
    sessions: {
      type: 'integer',
      default: 1,
      min: 0,
      max: 256,
      help: 'Operations that each client has in progress at once; 0: clients ask for nothing by themselves.',
      sample: between(1, 3),
    },
    pause: {
      type: 'integer',
      default: 5_000_000,
      min: 0,
      max: 3_600_000_000,
      unit: 'µs',
      unitName: 'µs',
      help: 'Mean time between a reply and the next operation of that session, µs.',
      sample: between(50_000, 500_000),
    },
    transactions: {
      ...PERCENT,
      default: 40,
      help: 'Per cent of the operations that are transactions: begin, one or two writes, commit.',
      sample: (random) => (nextFloat(random) < 0.5 ? 0 : nextInteger(random, 1, 60)),
    },
    reads: { ...PERCENT, default: 40, help: 'Per cent of the rest that are reads.', sample: between(20, 95) },
    swaps: {
      ...PERCENT,
      default: 10,
      help: 'Per cent of the rest that compare and swap. What remains are puts.',
      sample: (random, { reads }) => nextInteger(random, 0, 100 - reads),
    },
    // The fuzzer draws few keys, so that operations conflict.
    keys: { type: 'integer', default: 8, min: 1, max: 1_000, help: 'Number of keys.', sample: between(1, 3) },
    hot: {
      ...PERCENT,
      default: 25,
      help: 'Per cent of the operations that use the first key.',
      sample: between(0, 100),
    },
    plain: {
      type: 'flag',
      default: false,
      since: 5,
      before: false,
      help: 'Keys are letters and values are numbers: x = 1 instead of x1 = c1-1.',
      sample: chance(0.2),
    },
    nearest: {
      type: 'flag',
      default: false,
      since: 7,
      before: false,
      help: 'Each client stays with its nearest server, instead of moving to the leader.',
      sample: chance(0.2),
    },
  },
  {
    validate({ reads, swaps }) {
      if (reads + swaps > 100)
        throw new ProtocolError('config.load.swaps', `with ${reads} % reads there can be at most ${100 - reads} %`);
    },
    released: { sampled: { rest: ['reads', 'sessions', 'pause', 'transactions', 'swaps', 'keys'] } },
  },
);

export type LoadConfig = ConfigOf<typeof loadSettings>;

export interface ClientConfig {
  readonly reads: ReadMode;
  readonly clientTimeout: number;
  readonly load: LoadConfig;
}

/** The default load of a run started from the window: short writes such as `x = 1`, which fit in a log cell. */
export const PLAIN_WRITES = { plain: true, transactions: 0, reads: 0, swaps: 0, keys: 3 } as const;

export function sampleLoad(random: Random): LoadConfig {
  return loadSettings.check(releasedSamplers(loadSettings).config(random, [], {}));
}
