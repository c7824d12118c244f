/** `npm run test:long` runs the same tests as `npm test`, over more seeds, sizes and themes. */
export const LONG = process.env.SYNOD_LONG === '1';

/** The first value in `npm test`, the second in the long suite. */
export function breadth<T>(quick: T, long: T): T {
  return LONG ? long : quick;
}

/** Returns all cases in the long suite, and only the cases at `positions` in `npm test`. */
export function sample<T>(all: readonly T[], ...positions: number[]): readonly T[] {
  if (positions.length === 0 || positions.some((at) => at >= all.length))
    throw new Error('a sample needs cases that exist');
  return LONG ? all : positions.map((at) => all[at]!);
}

/**
 * Returns the seeds from 1 to `count` for a search that stops at its first hit. `npm test` starts with the seed that is
 * known to hit, and searches only if that one no longer does.
 */
export function searchSeeds(count: number, recorded = 1): number[] {
  const all = Array.from({ length: count }, (_, i) => i + 1);
  return LONG ? all : [...all.slice(recorded - 1), ...all.slice(0, recorded - 1)];
}
