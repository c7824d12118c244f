/** `npm run test:long` runs the same tests as `npm test`, over more seeds, sizes and themes. */
export const LONG = process.env.SYNOD_LONG === '1';

/** The first value in `npm test`, the second in the long suite. */
export function breadth<T>(quick: T, long: T): T {
  return LONG ? long : quick;
}
