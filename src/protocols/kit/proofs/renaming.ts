/**
 * Canonical forms and symmetry for the search: serialises a state so that equivalent states have the same text, and
 * permutes its nodes and values. Fields are interpreted by name alone, so extra state in a mutant is included
 * automatically.
 */
import type { NodeId } from '../protocol.ts';

/** Classifies the fields of a state by name, at any depth. */
export interface FieldClasses {
  /** Fields that hold a node ID or a list of node IDs. */
  readonly nodes: ReadonlySet<string>;
  /** Fields that hold a proposed value. */
  readonly values: ReadonlySet<string>;
  /** Lists whose order is irrelevant. A list nested in list `x` is named `x[]`. */
  readonly unordered: ReadonlySet<string>;
  /** Fields that the model checker ignores, because they are constant or only affect timing. */
  readonly ignored: ReadonlySet<string>;
}

export interface Renaming {
  /** New node IDs, indexed by old ID. Index 0 stands for no node. */
  readonly nodes: readonly NodeId[];
  readonly values: ReadonlyMap<string, string>;
}

const NOTHING: FieldClasses = { nodes: new Set(), values: new Set(), unordered: new Set(), ignored: new Set() };

/** The texts of long lists, such as the pages of a log, which most states of a search share. */
const longLists = new WeakMap<readonly unknown[], { words: FieldClasses; name: string; text: string }>();
const LONG_LIST = 16;

/**
 * Serialises a state to canonical text, leaving out irrelevant fields and sorting unordered lists.
 * @param data must not change afterwards
 */
export function canonical(data: unknown, words: FieldClasses, name = ''): string {
  if (data === undefined) return '';
  // Most leaves are integers, for which `JSON.stringify` is slow.
  if (Number.isInteger(data)) return `${data as number}`;
  if (typeof data !== 'object' || data === null) return JSON.stringify(data);
  if (Array.isArray(data)) return listText(data, words, name);
  if (data instanceof Map) {
    const parts = Array.from(data, ([key, value]) => `${key}:${canonical(value, words, String(key))}`);
    return `{${parts.sort().join(',')}}`;
  }
  let text = '';
  for (const key of sortedKeys(data)) {
    if (words.ignored.has(key)) continue;
    text += `${text === '' ? '' : ','}${key}:${canonical((data as Record<string, unknown>)[key], words, key)}`;
  }
  return `{${text}}`;
}

/** An insertion sort: for the few fields of a state, `sort` spends most of its time on setting up. */
function sortedKeys(data: object): string[] {
  const keys = Object.keys(data);
  for (let next = 1; next < keys.length; next++) {
    const key = keys[next]!;
    let at = next;
    for (; at > 0 && keys[at - 1]! > key; at--) keys[at] = keys[at - 1]!;
    keys[at] = key;
  }
  return keys;
}

function listText(list: readonly unknown[], words: FieldClasses, name: string): string {
  const known = list.length < LONG_LIST ? undefined : longLists.get(list);
  if (known?.words === words && known.name === name) return known.text;
  const parts: string[] = [];
  const sorted = words.unordered.has(name);
  const inner = `${name}[]`;
  for (let at = 0; at < list.length; at++) {
    // Skip empty elements: sparse lists are common (util/paged.ts).
    if (list[at] === undefined) continue;
    const part = canonical(list[at], words, inner);
    parts.push(sorted ? part : `${at}=${part}`);
  }
  const text = `[${(sorted ? parts.sort() : parts).join(',')}]`;
  if (list.length >= LONG_LIST) longLists.set(list, { words, name, text });
  return text;
}

/** Returns a deep copy with nodes and values permuted. Ignored fields are copied unchanged. */
export function renamed<T>(data: T, words: FieldClasses, renaming: Renaming): T {
  return copy(data, words, renaming, '') as T;
}

function copy(data: unknown, words: FieldClasses, renaming: Renaming, name: string): unknown {
  if (typeof data === 'number') return words.nodes.has(name) ? (renaming.nodes[data] ?? data) : data;
  if (typeof data === 'string') return words.values.has(name) ? (renaming.values.get(data) ?? data) : data;
  if (typeof data !== 'object' || data === null || ArrayBuffer.isView(data)) return data;
  // Elements inherit the list's field name; a nested list is named `name[]`.
  if (Array.isArray(data))
    return data.map((value) => copy(value, words, renaming, Array.isArray(value) ? `${name}[]` : name));
  if (data instanceof Map)
    return new Map([...data].map(([key, value]) => [key, copy(value, words, renaming, String(key))]));
  // A spread keeps the object's hidden class, which the protocol's code is compiled for.
  const fields: Record<string, unknown> = { ...data };
  for (const key in fields) fields[key] = copy(fields[key], words.ignored.has(key) ? NOTHING : words, renaming, key);
  return fields;
}
