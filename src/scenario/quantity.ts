/** Parses and formats times, shares and rates: `2 s`, `500 ms`, `30 %`, `64 kB/s`. */
import * as z from 'zod';
import { ambiguity, parseDecimal } from '#util/spelling.ts';

/** Longest virtual time a file may name: a day, in µs. */
export const TIME_MAX_US = 86_400_000_000;

/**
 * Patterns for time units, each with its length in µs. The first pattern's `iu` flags also match the Greek letter mu,
 * which some keyboards produce instead of the micro sign.
 */
const unitsUs: readonly (readonly [RegExp, number])[] = [
  [/^(?:µ|u|micro)s(?:ec(?:ond)?s?)?$/iu, 1],
  [/^m(?:illi)?s(?:ec(?:ond)?s?)?$/i, 1000],
  [/^s(?:ec(?:ond)?s?)?$/i, 1_000_000],
  [/^m(?:in(?:ute)?s?)?$/i, 60_000_000],
  [/^h(?:(?:ou)?rs?)?$/i, 3_600_000_000],
];

/** `[hours:]minutes:seconds`, as the log and the window show times. */
const CLOCK = /^(?:(\d+):(?=[0-5]\d:))?(\d+):([0-5]\d(?:\.\d+)?)$/;

/** Longer texts are rejected, which keeps the patterns below fast. */
const LENGTH_MAX = 60;

/** Parses `2 s`, `1,5ms`, `1 min 30 s`, `01:30.000` or a number of µs into whole µs. Returns null if invalid. */
export function timeUs(given: number | string): number | null {
  if (typeof given === 'number') return Number.isInteger(given) ? given : null;
  if (given.length > LENGTH_MAX) return null;
  const clock = CLOCK.exec(given.trim().replace(',', '.'));
  if (clock !== null)
    return Math.round((Number(clock[1] ?? 0) * 3600 + Number(clock[2]) * 60 + Number(clock[3])) * 1e6);
  let [total, previous] = [0, Infinity];
  for (const part of given.trim().split(/(?<=[a-z])(?<!\de)\s*(?=\d)/i)) {
    const [, digits = '', name = ''] = /^(.*\d)\s*(\p{L}+)\.?$/u.exec(part) ?? [];
    const [amount, unit] = [parseDecimal(digits), unitsUs.find(([form]) => form.test(name))?.[1]];
    if (amount === null || unit === undefined || unit >= previous) return null;
    total += amount * unit;
    previous = unit;
  }
  return Math.round(total);
}

/** Parses `30 %` into 0.3; numbers pass through. Returns null if invalid. */
export function share(given: number | string): number | null {
  if (typeof given === 'number') return given;
  const percent = parseDecimal(/^(.+)(?:[%％]|per ?cent|pct)$/i.exec(given.trim())?.[1] ?? '');
  return percent === null ? null : percent / 100;
}

/** Byte units are powers of 1000, as is usual for networks. */
const unitsBytes: { readonly [unit: string]: number } = { B: 1, kB: 1000, MB: 1_000_000, GB: 1_000_000_000 };

/** Parses `64 kB/s`, `10 Mbit/s` or a number into bytes per second. Returns null if invalid. */
export function rate(given: number | string): number | null {
  if (typeof given === 'number') return given;
  if (given.length > LENGTH_MAX || ambiguity(given) !== null) return null;
  const [, digits = '', prefix = ' ', binary, unit = ''] =
    /^(.*\d)\s*(?:([kmg])(i)?)?(b|bits?|bytes?)\s*(?:ps|\/\s*s(?:ec(?:ond)?)?)$/i.exec(given.trim()) ?? [];
  const amount = parseDecimal(digits);
  const factor = (binary === undefined ? 1000 : 1024) ** ' kmg'.indexOf(prefix.toLowerCase());
  const isBits = unit === 'b' || /^bit/i.test(unit);
  return amount === null ? null : Number(((amount * factor) / (isBits ? 8 : 1)).toFixed(6));
}

const RANGE_MARK = /[\p{Pd}−~…]+|\.{2,3}|(?<![a-z])to(?![a-z])/iu;

/**
 * Splits a range such as `150-300 ms`, `150 ms to 1 s` or `between 1 and 2 s`. A bare lower end gets the upper's unit.
 * @returns null if the text is no range
 */
export function rangeEnds(text: string): [low: string, high: string] | null {
  if (text.length > 2 * LENGTH_MAX) return null;
  const ends = text
    .replace(/^\s*between\s(.*)\sand\s/i, '$1 to ')
    .replace(/^\s*from\s/i, '')
    .split(RANGE_MARK);
  const [low, high] = ends.map((end) => end.trim());
  if (ends.length !== 2 || !low || !high) return null;
  return [parseDecimal(low) === null ? low : low + high.replace(/^[\d\s.,]+/, ''), high];
}

/**
 * A schema that parses a time into µs, from `min` to `max`.
 * @param range the same bounds in words, such as `from 1 ms to 10 min`
 */
export function timeSchema(min: number, max: number, range: string) {
  const expected = `a time ${range} such as "2 s" or "500 ms", or a whole number of µs`;
  return z
    .union([z.number(), z.string().max(40)])
    .transform((given, context) => {
      const us = timeUs(given);
      if (us !== null && us >= min && us <= max) return us;
      context.addIssue({ code: 'invalid_value', values: [], message: expected });
      return z.NEVER;
    })
    .meta({ description: expected, definition: 'time' });
}

/** Formats a share as `30 %`, or returns the number if no percentage is exact. */
export function shareText(value: number): string | number {
  const text = `${Number((value * 100).toFixed(6))} %`;
  return share(text) === value ? text : value;
}

/** Formats bytes per second as `64 kB/s`, or returns the number if no unit is exact. */
export function rateText(value: number): string | number {
  const largestFirst = Object.entries(unitsBytes).reverse();
  const found = largestFirst.find(([, bytes]) => value >= bytes && value % bytes === 0);
  return found === undefined ? value : `${value / found[1]} ${found[0]}/s`;
}
