/** Recovers a scenario's source text where YAML altered it, for text fields and error messages. */
import { isCollection, isMap, isScalar, isSeq, visit, type Document, type Pair, type Scalar, type YAMLMap } from 'yaml';
import { isPlain } from '../units.ts';
import { mismatchText, type Mismatch } from '#util/field-error.ts';
import { ambiguity } from '#util/spelling.ts';

/** Fields that are always text: `value: 42` proposes "42", and `1e3` is not 1000. */
export const TEXT_FIELDS: readonly string[] = [
  'title',
  'about',
  'program',
  'text',
  'value',
  'key',
  'expected',
  'timer',
  'say',
  'hint',
  'explain',
  'why',
];

const QUOTED_LENGTH_MAX = 60;

export function keepTexts(document: Document.Parsed): void {
  const sweep = document.get('sweep');
  visit(document, {
    Pair: (_index, { key, value }, path) => {
      if (!isScalar(key)) return;
      // A sweep displays the names of its axes and setting groups, so keep them as written.
      const isInSweep = path.some((outer) => outer === sweep);
      if (isInSweep) keepSource(key);
      if (isInSweep && isMap(path.at(-1)) && isSeq(path.at(-2)) && /^name$/i.test(String(key.value)))
        key.value = 'name';
      if (!isScalar(value)) return;
      // Keep round numbers as text: 3.10 (round 3 of n10) is not 3.1.
      const isRank = /^\d+\.\d+$/.test(value.source ?? '') && path.some((outer) => outer === document.get('given'));
      if (isRank || TEXT_FIELDS.includes(String(key.value)) || (isInSweep && key.value === 'name')) keepSource(value);
    },
  });
}

/** Replaces a number or boolean with its source text. Returns whether it did. */
export function keepSource(node: Scalar): boolean {
  if (!['number', 'bigint', 'boolean'].includes(typeof node.value) || node.source === undefined) return false;
  node.value = node.source;
  return true;
}

/** Words a mismatch with the value as the file spells it, and with advice where YAML has probably misread it. */
export function mismatchInFile(
  mismatch: Mismatch,
  document: Document.Parsed,
  path: readonly PropertyKey[],
  text: string,
): string {
  const { expected, found, takes } = mismatch;
  const message = mismatchText(mismatch);
  const node = document.getIn(path, true);
  if (found === null && isScalar(node)) {
    if (isEmpty(node)) {
      const hint = /^\S/.test(node.comment ?? '') ? '. A # starts a comment: put text with one in quotation marks' : '';
      return `is empty: must be ${expected}${hint}`;
    }
    return takes === 'text'
      ? `${message}, which stands for no value: for the word, put it in quotation marks`
      : message;
  }
  if (takes === 'list' && typeof path.at(-1) === 'number' && isScalar(node))
    return `${message}: give each inner list its own brackets, as in [[a, b], [c]]`;
  if (takes === 'text' && isPlain(found))
    return `${message}: text with a colon and a space in it needs quotation marks around it`;
  const written =
    found === undefined || (typeof found === 'object' && found !== null) ? null : writtenAt(document, path, text);
  if (written === null) return message;
  const cause = TEXT_FIELDS.includes(String(path.at(-1))) ? null : ambiguity(written);
  if (cause !== null) return cause;
  if (isPartOf(found, written)) return message;
  // A user who writes the share 10 probably means 10 %.
  const isPercent = takes === 'share' && Number(written) > 1 && Number(written) <= 100;
  return mismatchText({ expected, shown: written }) + (isPercent ? `: write ${written} % if you mean that` : '');
}

/** Whether a value is only a part of what was written. Quoting that part already pinpoints the mistake. */
function isPartOf(found: unknown, written: string): boolean {
  return typeof found === 'string' && JSON.stringify(found) !== written && written.includes(found);
}

function isEmpty(node: unknown): boolean {
  return isScalar(node) && node.value === null && (node.source ?? '') === '';
}

/** Fields that count as absent when empty, as happens when all their lines are commented out. */
const GROUPS: readonly string[] = ['config', 'given', 'network', 'links', 'notes', 'commands', 'expect'];

export function dropEmptyGroups({ contents }: Document.Parsed): void {
  if (!isMap(contents)) return;
  contents.items = contents.items.filter(
    ({ key, value }) => !(isScalar(key) && GROUPS.includes(String(key.value)) && isEmpty(value)),
  );
}

/**
 * Returns the source text of the scalar at `path`, or of its parent if the parent was written as a one-value shorthand.
 * Returns null for a list or object.
 */
function writtenAt(document: Document.Parsed, path: readonly PropertyKey[], text: string): string | null {
  for (const length of [path.length, path.length - 1]) {
    const node = document.getIn(path.slice(0, Math.max(0, length)), true);
    if (isCollection(node)) return null;
    if (!isScalar(node) || node.range == null) continue;
    const source = text.slice(node.range[0], node.range[1]);
    if (source === '') return null;
    const shown = source.length > QUOTED_LENGTH_MAX ? `${source.slice(0, QUOTED_LENGTH_MAX)}…` : source;
    return /^["']/.test(shown) || Number.isFinite(Number(shown)) ? shown : JSON.stringify(shown);
  }
  return null;
}

/** In `{ loss: 1,5 % }` YAML sees a second field, `5 %`. Joins it to the value before it. */
export function joinDecimalCommas(map: YAMLMap, text: string): void {
  const kept: Pair[] = [];
  for (const pair of map.items) {
    const [before, { key, value }] = [kept.at(-1)?.value, pair];
    if (
      value === null &&
      isScalar(before) &&
      isScalar(key) &&
      /^\d,\d$/.test(text.slice(before.range![1] - 1, key.range![0] + 1))
    ) {
      before.range = [before.range![0], key.range![1], key.range![2]];
      before.value = text.slice(before.range[0], before.range[1]);
    } else kept.push(pair);
  }
  map.items = kept;
}

const OTHER_SPACES = /[\u00a0\u1680\u2000-\u200a\u202f\u205f\u3000]/g;

/**
 * Replaces Unicode spaces where YAML needs plain ones: in indentation, and after `-`, `:`, `,` and opening brackets.
 */
export function withPlainSpaces(text: string): string {
  const place = /(^|[-:,{[])([ \u00a0\u1680\u2000-\u200a\u202f\u205f\u3000]+)/gm;
  return text.replace(place, (_all, before: string, spaces: string) => before + spaces.replace(OTHER_SPACES, ' '));
}
