/** Expands the shorthands of a scenario in place: a value becomes a list of one, and a number becomes text. */
import { isMap, isScalar, isSeq, Scalar, YAMLSeq, type Node, type YAMLMap } from 'yaml';
import { matchName } from '#util/spelling.ts';
import { itemShapes, takesNumber, visitValues } from './shapes.ts';
import { isFreeText, isListOfOne, type SchemaShape } from './shorthands.ts';
import { keepSource } from './source-text.ts';

/** A semicolon, or a comma that cannot be a decimal comma. */
const SEPARATOR = /;|,(?!\d)|(?<!\d),/;

/** Changes only values that the schema would reject. Returns whether anything changed. */
export function expandShorthands(contents: unknown): boolean {
  let changed = false;
  const ambiguous = new Set<unknown>();
  visitValues(contents, (node, shapes, field) => {
    // Where a list of lists is wanted, [a, b] could be one inner list or two.
    if (isSeq(node) && node.items.length > 1 && !node.items.some(isSeq))
      for (const item of node.items) ambiguous.add(item);
    if (isScalar(node) && shapes.some(isFreeText) && !takesNumber(shapes) && !takes(shapes, 'boolean'))
      changed = keepSource(node) || changed;
    const entries = ambiguous.has(node) ? null : entriesOf(node, shapes, field);
    if (entries === null) return node;
    changed = true;
    // Keep the source range, so that errors have a line number.
    return Object.assign(new YAMLSeq(), { items: entries, range: (node as Node).range });
  });
  return changed;
}

function takes(shapes: readonly SchemaShape[], type: string): boolean {
  return shapes.some((shape) => shape.type === type);
}

function takesScalar(shapes: readonly SchemaShape[]): boolean {
  return shapes.some(({ type, enum: words }) => words !== undefined || !['array', 'object', undefined].includes(type));
}

/**
 * Whether an object looks like a list entry. If not, it stays unwrapped, and the "expected a list" error shows an
 * example entry.
 */
function resemblesEntry({ items: pairs }: YAMLMap, items: readonly SchemaShape[]): boolean {
  const names = items.flatMap(({ properties = {} }) => Object.keys(properties));
  const isKnown = pairs.some(({ key }) => matchName(String(key), names) !== undefined);
  return takes(items, 'object') && (isKnown || names.length === 0 || pairs.length === 0);
}

/** Returns the list entries that `node` is shorthand for, or null. */
function entriesOf(node: unknown, shapes: readonly SchemaShape[], field: string): unknown[] | null {
  const lists = shapes.filter(({ type }) => type === 'array');
  if (lists.length === 0) return null;
  const items = itemShapes(lists);
  const single = lists.some(isListOfOne) ? [node] : null;
  if (isMap(node)) return !takes(shapes, 'object') && resemblesEntry(node, items) ? single : null;
  if (!isScalar(node) || node.value === null) return null;
  const parts = typeof node.value === 'string' ? node.value.split(SEPARATOR) : [];
  // An end of a link, or a fault, also takes a single node, whose name has no comma.
  if (takesScalar(shapes) && !(parts.length > 1 && ['from', 'to', 'node'].includes(field))) return null;
  if (!takesScalar(items)) return parts.length <= 1 && takesScalar(itemShapes(items)) ? single : null;
  // A comma in a sentence is part of the sentence.
  const isKeywordOrNumber = takesNumber(items) || items.some((item) => item.enum !== undefined);
  if (parts.length <= 1 || !isKeywordOrNumber) return single;
  return parts
    .map((part) => part.trim())
    .filter((part) => part !== '')
    .map((part) =>
      Object.assign(new Scalar(/^\d+(?:\.\d+)?$/.test(part) ? Number(part) : part), { range: node.range }),
    );
}
