/** Between braces or square brackets, YAML ends a value at every comma, even one within parentheses. */
import { isMap, isNode, isScalar, isSeq, visit, type Document, type Pair, type Scalar } from 'yaml';

const QUOTED_LENGTH_MAX = 60;

const isUnquoted = (node: unknown): node is Scalar => isScalar(node) && node.type === 'PLAIN' && node.source !== '';

/** Returns the key of a field that has not even a colon, which is what YAML makes of the text after a comma. */
function strayKey({ key, value }: Pair): Scalar | null {
  return value === null && isScalar(key) ? key : null;
}

/** Makes one value again of a pair such as `(4, red)` or `<4, red>` in a given state. */
export function joinGivenPairs(document: Document.Parsed, text: string): void {
  const join = (first: unknown, second: unknown): boolean => {
    if (!isUnquoted(first) || !isScalar(second)) return false;
    const whole = text.slice(first.range![0], second.range![1]);
    if (!/^(?:\([^(),]*,[^(),]*\)|<[^<>,]*,[^<>,]*>)$/.test(whole)) return false;
    Object.assign(first, { value: whole, source: whole, range: [first.range![0], ...second.range!.slice(1)] });
    return true;
  };
  visit(document, {
    Pair(_index, { key, value }) {
      if (!isScalar(key) || !/^given$/i.test(String(key.value)) || !isMap(value)) return;
      visit(value, (_key, node) => {
        if (isSeq(node) && node.flow) node.items = node.items.filter((item, at, all) => !join(all[at - 1], item));
        if (isMap(node) && node.flow)
          node.items = node.items.filter((pair, at, all) => !join(all[at - 1]?.value, strayKey(pair)));
      });
    },
  });
}

/**
 * Returns a sentence to append to an error, if it is about a value that a comma has cut, or about the rest of it.
 * @param keys those of the fields that the error is about, within `map`
 */
export function commaHint(map: unknown, keys: readonly PropertyKey[], text: string): string {
  if (!isMap(map) || !map.flow) return '';
  const { items } = map;
  for (const [at, { key, value }] of items.entries()) {
    const end = items.findIndex((pair, index) => index > at && strayKey(pair) === null);
    const rest = items.slice(at + 1, end < 0 ? undefined : end).map((pair) => strayKey(pair)!);
    // The source decides, since a shorthand may have become a list by now.
    if (rest.length === 0 || !isScalar(key) || !isNode(value) || /["'[{,]/.test(text[value.range![0]]!)) continue;
    if (![key, ...rest].some((one) => keys.some((name) => String(name) === String(one.value)))) continue;
    const whole = text.slice(value.range![0], rest.at(-1)!.range![1]).replace(/\s+/g, ' ');
    const shown = whole.length > QUOTED_LENGTH_MAX ? `${whole.slice(0, QUOTED_LENGTH_MAX)}…` : whole;
    return `. Between braces, a comma ends a value: write ${String(key.value)}: "${shown}" for text, or ${String(key.value)}: [${shown}] for a list`;
  }
  return '';
}
