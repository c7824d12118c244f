/** The colours of values, as design tokens, and the words that name them. */
import { parityOfValue, withoutLap } from '#cluster/client/demo-values.ts';

/** Each colour with its other names. Neighbours in the list are similar. */
const NAMES = {
  grey: 'gray silver slate',
  black: 'onyx sable ebony',
  brown: 'umber walnut hazel chocolate sienna tan bronze cocoa',
  orange: 'amber coral saffron peach apricot',
  yellow: 'gold golden lemon',
  lime: 'chartreuse olive mint',
  green: 'jade emerald moss basil clover ivy leaf',
  teal: '',
  cyan: 'aqua turquoise',
  blue: 'azure sapphire cobalt denim lapis ocean sky',
  indigo: 'navy',
  purple: 'violet plum lilac lavender mauve',
  magenta: 'fuchsia',
  red: 'ruby crimson scarlet garnet maroon',
  pink: 'rose salmon peony blush candy shrimp',
  white: 'ivory cream beige',
} as const;

type Hue = keyof typeof NAMES;

const HUES = Object.keys(NAMES) as Hue[];
const HUE_OF_WORD = new Map(
  HUES.flatMap((hue) =>
    `${hue} ${NAMES[hue]}`
      .trim()
      .split(' ')
      .map((word) => [word, hue]),
  ),
);
/** For values that name no colour. They differ from each other, from the first nodes, and from red and blue. */
const SPARE: readonly Hue[] = ['purple', 'orange', 'cyan', 'lime'];
/** Teal comes last, because it also means *chosen*. */
const RESERVE: readonly Hue[] = ['pink', 'brown', 'blue', 'yellow', 'red', 'green', 'magenta', 'indigo', 'grey', 'black', 'white', 'teal']; // prettier-ignore
/** The client's values of odd slots keep to these, and those of even slots to the rest, so that neighbours differ. */
const ODD: readonly Hue[] = ['green', 'blue', 'pink', 'cyan', 'indigo', 'grey', 'white', 'teal'];
/** As text, these must be too dark or too light to be recognised. So areas get a paint, the same in both themes. */
const PAINTED: readonly Hue[] = ['black', 'orange', 'yellow', 'lime', 'cyan', 'pink', 'white'];

const inkOf = (hue: Hue): string => `--value-${hue}`;
const PAINTS = new Map(
  PAINTED.map((hue) => [
    inkOf(hue),
    { fill: `--paint-${hue}`, text: hue === 'black' ? '--paint-white' : '--paint-black' },
  ]),
);

/** Returns the tokens for a solid area in the colour of a node or value, and for text on it. `ink` is its outline. */
export function solidOf(ink: string): { readonly fill: string; readonly text: string } {
  return PAINTS.get(ink) ?? { fill: ink, text: '--on-node' };
}

/** The last word counts, as in `sky blue` or `x = red`. */
function hueNamedBy(value: string): Hue | undefined {
  const words = value.toLowerCase().split(/\P{L}+/u);
  return words.flatMap((word) => HUE_OF_WORD.get(word.replace(/^(?:dark|light)/, '')) ?? []).at(-1);
}

export const namesColour = (value: string): boolean => hueNamedBy(value) !== undefined;

/**
 * Gives up to sixteen rival values different colours. A value keeps its colour when a rival appears, unless that rival
 * names it.
 * @param values in the order of their appearance
 */
export function rivalInks(values: readonly string[]): ReadonlyMap<string, string> {
  const hues = new Map<string, Hue>();
  const take = (value: string, choices: readonly Hue[]): void => {
    const hue = choices.find((one) => ![...hues.values()].includes(one));
    if (hue !== undefined && !hues.has(value)) hues.set(value, hue);
  };
  for (const value of values)
    take(
      value,
      HUES.filter((hue) => hue === value.toLowerCase()),
    );
  for (const value of values.filter(namesColour)) take(value, [hueNamedBy(value)!]);
  for (const value of values) take(value, choicesFor(value));
  return new Map(values.map((value) => [value, inkOf(hues.get(value) ?? choicesFor(value)[0]!)]));
}

function choicesFor(value: string): Hue[] {
  const parity = parityOfValue(value);
  const isNeighbours = (hue: Hue): number => Number(parity === Number(!ODD.includes(hue)));
  return huesFor(value).sort((a, b) => isNeighbours(a) - isNeighbours(b));
}

function huesFor(value: string): Hue[] {
  const named = hueNamedBy(value);
  if (named !== undefined) {
    const distance = (hue: Hue): number => Math.abs(HUES.indexOf(hue) - HUES.indexOf(named));
    return HUES.toSorted((a, b) => distance(a) - distance(b));
  }
  // The first choice follows from the text, so that a value looks the same in other slots, branches and clusters.
  const text = withoutLap(value);
  let first = 0;
  for (let at = 0; at < text.length; at++) first = (first + text.charCodeAt(at)) % SPARE.length;
  return [...SPARE.slice(first), ...SPARE.slice(0, first), ...RESERVE];
}
