/** The values of a client with `demo`. Saved runs replay with them, so the words and their order never change. */

/**
 * The words of even slots, and of odd slots. Each column has a colour of its own (src/view/picture/value-palette.ts), so the
 * winners of neighbouring slots differ in colour, whichever of their rivals lose.
 */
const WORDS: readonly (readonly string[])[] = [
  [
    'heron', 'umber', 'maple', 'badger',
    'birch', 'hazel', 'cedar', 'coral',
    'raven', 'walnut', 'lotus', 'flint',
    'plum', 'cocoa', 'olive', 'amber',
    'dune', 'sienna', 'aspen', 'crane',
    'lilac', 'bronze', 'fern', 'peach',
  ],
  [
    'jade', 'azure', 'peony', 'otter',
    'moss', 'cobalt', 'salmon', 'pebble',
    'basil', 'denim', 'rose', 'willow',
    'clover', 'lapis', 'blush', 'tulip',
    'ivy', 'ocean', 'candy', 'robin',
    'leaf', 'sky', 'shrimp', 'larch',
  ],
]; // prettier-ignore

const ALL_WORDS = new Set(WORDS.flat());

/**
 * Returns a value for a slot. When the words run out they return with a number, as in `maple2`.
 * @param used how many values the slots of the same parity have had
 */
export function demoValue(seed: number, slot: number, used: number): string {
  const words = WORDS[slot % 2]!;
  const lap = Math.floor(used / words.length) + 1;
  return `${words[(seed + used) % words.length]}${lap === 1 ? '' : lap}`;
}

/** Returns 0 for a value of the even slots, 1 for one of the odd slots, and -1 for one that is not the client's. */
export function parityOfValue(value: string): number {
  const word = withoutLap(value);
  return WORDS.findIndex((words) => words.includes(word));
}

/** Returns `maple` for `maple2`, and any value that is not the client's unchanged. */
export function withoutLap(value: string): string {
  const word = value.replace(/\d+$/, '');
  return ALL_WORDS.has(word) ? word : value;
}
