/** Splits valid JSON as text. Parsing and printing it again would round large integers and turn 1.0 into 1. */
import { hashText } from '#util/random.ts';

export type JsonFields = { readonly [name: string]: unknown };

/** Values that are nested deeper are compared as written. */
const DEPTH_MAX = 32;

export function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

export function isObject(value: unknown): value is JsonFields {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** Returns the items of an array, or the alternating names and values of an object. */
export function partsOf(json: string): string[] {
  const parts: string[] = [];
  let depth = 0;
  let from = 0;
  for (let at = 0; at < json.length; at++) {
    const sign = json[at];
    if (sign === '"') {
      for (at++; at < json.length && json[at] !== '"'; at++) if (json[at] === '\\') at++;
    } else if (sign === '{' || sign === '[') {
      if (++depth === 1) from = at + 1;
    } else if (sign === '}' || sign === ']' ? --depth === 0 : depth === 1 && (sign === ',' || sign === ':')) {
      const part = json.slice(from, at).trim();
      if (part !== '') parts.push(part);
      from = at + 1;
    }
  }
  return parts;
}

export function membersOf(json: string): Map<string, string> {
  const parts = partsOf(json);
  const members = new Map<string, string>();
  for (let i = 0; i < parts.length; i += 2) {
    const name = parts[i]!;
    members.set(name.includes('\\') ? (JSON.parse(name) as string) : name.slice(1, -1), parts[i + 1]!);
  }
  return members;
}

export function objectText(members: readonly (readonly [string, string])[]): string {
  return `{${members.map(([name, value]) => `${JSON.stringify(name)}:${value}`).join(',')}}`;
}

/** Returns the same text for equal values, whatever their spacing, escapes and order of fields. */
export function canonical(json: string, depth = 0): string {
  if (depth > DEPTH_MAX || /^-?\d+$/.test(json)) return json;
  const inner = (part: string): string => canonical(part, depth + 1);
  if (json.startsWith('[')) return `[${partsOf(json).map(inner).join(',')}]`;
  if (!json.startsWith('{')) return JSON.stringify(JSON.parse(json));
  const members = [...membersOf(json)].sort(([a], [b]) => (a < b ? -1 : 1));
  return objectText(members.map(([name, value]) => [name, inner(value)]));
}

/** Shortens a program's text for a sentence, and removes the control characters that a terminal would obey. */
export function excerpt(text: string, length = 200): string {
  const short = text.length > length ? `${text.slice(0, length)}…` : text;
  return short.replace(/\p{Cc}\[[\d;]*[A-Za-z]|\p{Surrogate}/gu, '').replace(/\p{Cc}/gu, ' ');
}

/** Returns a value's canonical text. A long one ends in a hash, so that different values still differ. */
export function valueText(json: string): string {
  const text = canonical(json);
  return text.length > 200 ? `${excerpt(text)} ${hashText(text)}` : text;
}
