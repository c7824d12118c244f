import { latencyText } from '#util/format.ts';
import { nextFloat, nextInteger, nextItem } from '#util/random.ts';
import type { FaultSettings, LinkFault } from './fault.ts';
import { normalQuantile } from './normal.ts';

/** The cap on both the latency settings and drawn latencies. */
export const LATENCY_MAX_US = 60_000_000;
const TRACE_LENGTH_MAX = 1000;

/** The next trace index, separately for original packets and duplicates. */
interface TraceMemory {
  next: number;
  nextCopy: number;
}

/** Varying latency also causes reordering, unless the `order` fault prevents it. */
export const latency: LinkFault<TraceMemory> = {
  kind: 'link',
  name: 'latency',
  label: 'Latency',
  meaning: 'Packets take time to arrive. A later packet that takes less time overtakes an earlier one.',
  fields: {
    distribution: {
      type: 'choice',
      label: 'Latency',
      choices: [
        { value: 'constant', label: 'Constant' },
        { value: 'uniform', label: 'Uniform' },
        { value: 'exponential', label: 'Exponential' },
        { value: 'log-normal', label: 'Log-normal' },
        { value: 'trace', label: 'Trace' },
      ],
      default: 'uniform',
      meaning:
        'How latencies are distributed: constant, uniform, with a long tail, with a heavy tail, or taken from a list.',
    },
    min: {
      type: 'number',
      label: 'Shortest',
      unit: 'µs',
      min: 0,
      max: LATENCY_MAX_US,
      default: 400_000,
      meaning: 'The shortest latency.',
      when: { field: 'distribution', is: ['constant', 'uniform', 'exponential', 'log-normal'] },
    },
    max: {
      type: 'number',
      label: 'Longest',
      unit: 'µs',
      min: 0,
      max: LATENCY_MAX_US,
      default: 700_000,
      meaning: 'The longest latency.',
      when: { field: 'distribution', is: ['uniform'] },
    },
    mean: {
      type: 'number',
      label: 'Mean above shortest',
      unit: 'µs',
      min: 0,
      max: LATENCY_MAX_US,
      default: 150_000,
      meaning: 'Mean delay added to the shortest latency.',
      when: { field: 'distribution', is: ['exponential'] },
    },
    median: {
      type: 'number',
      label: 'Median above shortest',
      unit: 'µs',
      min: 0,
      max: LATENCY_MAX_US,
      default: 150_000,
      meaning: 'Median delay added to the shortest latency.',
      when: { field: 'distribution', is: ['log-normal'] },
    },
    sigma: {
      type: 'number',
      label: 'Spread',
      unit: '',
      min: 0,
      max: 3,
      default: 0.5,
      meaning: 'How heavy the tail is: the standard deviation of the logarithm.',
      when: { field: 'distribution', is: ['log-normal'] },
    },
    trace: {
      type: 'numbers',
      label: 'Trace',
      unit: 'µs',
      min: 0,
      max: LATENCY_MAX_US,
      longest: TRACE_LENGTH_MAX,
      default: [400_000, 700_000],
      meaning: 'Latencies, used in turn on each direction of a link, over and over.',
      when: { field: 'distribution', is: ['trace'] },
    },
  },
  short: { field: 'min', others: { distribution: 'constant' } },
  range: { low: 'min', high: 'max' },
  active: () => true,
  memory: () => ({ next: 0, nextCopy: 0 }),
  judge(settings, random, judgement, memory) {
    const u = nextFloat(random);
    if (settings.distribution !== 'trace') {
      judgement.latency += latencyQuantile(settings, u);
      return;
    }
    const trace = settings.trace as readonly number[];
    judgement.latency += trace[(judgement.copy ? memory.nextCopy++ : memory.next++) % trace.length]!;
  },
  latencyMin: (settings) =>
    settings.distribution === 'trace' ? Math.min(...(settings.trace as readonly number[])) : (settings.min as number),
  swarm(random) {
    const distribution = nextItem(random, ['constant', 'uniform', 'exponential', 'log-normal', 'trace']);
    const min = nextInteger(random, 0, 3) === 0 ? 0 : nextInteger(random, 1, 200_000);
    return {
      distribution,
      min,
      max: min + nextInteger(random, 0, 800_000),
      mean: nextInteger(random, 0, 400_000),
      median: nextInteger(random, 0, 300_000),
      sigma: nextInteger(random, 0, 150) / 100,
      trace: Array.from({ length: nextInteger(random, 1, 8) }, () => nextInteger(random, 1000, 600_000)),
    };
  },
};

/** The latency, in whole µs, at quantile `u` in [0, 1). The panel draws its curve with the same function. */
export function latencyQuantile(settings: FaultSettings, u: number): number {
  const min = settings.min as number;
  switch (settings.distribution) {
    case 'uniform':
      return min + Math.floor(u * (Math.max(settings.max as number, min) - min + 1));
    case 'exponential':
      return Math.min(LATENCY_MAX_US, min + Math.floor(-Math.log(1 - u) * (settings.mean as number)));
    case 'log-normal': {
      const factor = Math.exp((settings.sigma as number) * normalQuantile(u));
      return Math.min(LATENCY_MAX_US, min + Math.floor((settings.median as number) * factor));
    }
    case 'trace': {
      const sorted = [...(settings.trace as readonly number[])].sort((a, b) => a - b);
      return sorted[Math.floor(u * sorted.length)]!;
    }
    default:
      return min;
  }
}

/**
 * Formats the latency: `50 ms`, `400–700 ms`, or `≥ 400 ms` for an unbounded distribution.
 * @param distance the largest delay that regions add, µs
 */
export function latencyRange(all: readonly FaultSettings[], distance = 0): string {
  const bounds = all.flatMap(boundsOf);
  const [low, high] = [Math.min(...bounds), Math.max(...bounds) + distance];
  if (low === high) return latencyText(low);
  if (high === Infinity) return `≥ ${latencyText(low)}`;
  const [unit, name] = high < 1_000_000 ? [1000, 'ms'] : [1_000_000, 's'];
  return `${[low, high].map((us) => Number((us / unit).toPrecision(3))).join('–')} ${name}`;
}

/** Whether a latency has no upper bound. */
export function hasLongTail(settings: FaultSettings): boolean {
  return boundsOf(settings).includes(Infinity);
}

function boundsOf({ distribution, min, max, trace }: FaultSettings): number[] {
  if (distribution === 'trace') return [Math.min(...(trace as number[])), Math.max(...(trace as number[]))];
  return [
    min,
    distribution === 'constant' ? min : distribution === 'uniform' ? Math.max(min as number, max as number) : Infinity,
  ] as number[];
}
