/** Splits the text of a key into the writes that made it: at most one overwrite, and then appends. */
import type { Call } from './history.ts';
import { valueOf } from './sources.ts';

export interface Spelling {
  /** The value that the appends follow; empty if the text consists of appends alone. */
  readonly base: string;
  readonly appended: readonly string[];
  /** Otherwise it is the one that keeps closest to the order in which the appends were invoked. */
  readonly isUnique: boolean;
}

/** A spelling of the text up to `to`. */
interface Prefix {
  readonly to: number;
  /** Without its last append; null for a base. */
  readonly before: Prefix | null;
  /** The place of its last append among all appends, and how far the places have jumped in total. */
  readonly place: number;
  readonly jumps: number;
  readonly isUnique: boolean;
}

export const isAppend = ({ operation }: Call): boolean => operation.type === 'append';

/**
 * Outcomes are ignored, and an append may be used more than once.
 * @returns a function that gives null for a text that these operations cannot make
 */
export function spellerOf(calls: readonly Call[]): (text: string) => Spelling | null {
  const valuesOf = (among: readonly Call[]) => [...new Set(among.flatMap((call) => valueOf(call) || []))];
  const pieces = valuesOf(calls.filter(isAppend).sort((a, b) => a.invoked - b.invoked));
  const places = new Map(pieces.map((piece, place) => [piece, place]));
  const lengths = new Set(pieces.map(({ length }) => length));
  const bases = ['', ...valuesOf(calls.filter((call) => !isAppend(call)))];
  return (text) => {
    const prefixes = new Map<number, Prefix[]>();
    const add = (prefix: Prefix) => prefixes.set(prefix.to, [...(prefixes.get(prefix.to) ?? []), prefix]);
    for (const base of bases)
      if (text.startsWith(base)) add({ to: base.length, before: null, place: -1, jumps: 0, isUnique: true });
    for (let from = 0; from < text.length; from++) {
      const starts = prefixes.get(from);
      if (starts === undefined) continue;
      for (const length of lengths) {
        const place = from + length <= text.length ? places.get(text.slice(from, from + length)) : undefined;
        if (place === undefined) continue;
        const longer = starts.map((before) => {
          const jumps = before.jumps + Math.abs(place - before.place - 1);
          return { to: from + length, before, place, jumps, isUnique: before.isUnique };
        });
        add(bestOf(longer));
      }
    }
    if (!prefixes.has(text.length)) return null;
    const whole = bestOf(prefixes.get(text.length)!);
    const appended: string[] = [];
    let prefix = whole;
    for (; prefix.before !== null; prefix = prefix.before) appended.push(pieces[prefix.place]!);
    return { base: text.slice(0, prefix.to), appended: appended.reverse(), isUnique: whole.isUnique };
  };
}

function bestOf(prefixes: readonly Prefix[]): Prefix {
  return prefixes.reduce((best, one) => ({ ...(one.jumps < best.jumps ? one : best), isUnique: false }));
}
