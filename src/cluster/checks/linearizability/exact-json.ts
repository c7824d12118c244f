import { readJson, type JsonLimits } from '#cluster/run-file/json.ts';
import { LongNumber } from './decimal.ts';

/** During parsing, a long number is wrapped in an object with this key. */
const MARK = 'number as it is written';
const SHORT = /^-?\d{1,15}$/;
const NUMBER = /-?\d+(?:\.\d+)?(?:[eE][+-]?\d+)?/g;
/** This quick filter matches every text with a long number, and some texts without one. */
const MAYBE_LONG = /\d{16}|\d[.eE]/;

/** @throws RunFileError with the line of the first error. */
export function readExactJson(text: string, limits: JsonLimits): unknown {
  const plain = readJson(text, limits);
  if (!MAYBE_LONG.test(text)) return plain;
  return JSON.parse(markLongNumbers(text), (_key, value: unknown) => {
    if (typeof value !== 'object' || value === null || !(MARK in value)) return value;
    const long = new LongNumber(String(value[MARK]));
    // `1.0` is 1.
    return SHORT.test(long.text) ? Number(long.text) : long;
  });
}

function markLongNumbers(text: string): string {
  const parts: string[] = [];
  for (let at = 0; at < text.length;) {
    const quote = text.indexOf('"', at);
    const between = text.slice(at, quote < 0 ? text.length : quote);
    parts.push(between.replace(NUMBER, (number) => (SHORT.test(number) ? number : `{"${MARK}":"${number}"}`)));
    if (quote < 0) break;
    at = endOfString(text, quote);
    parts.push(text.slice(quote, at));
  }
  return parts.join('');
}

function endOfString(text: string, quote: number): number {
  for (let end = text.indexOf('"', quote + 1); ; end = text.indexOf('"', end + 1)) {
    let escapes = 0;
    while (text[end - 1 - escapes] === '\\') escapes++;
    if (escapes % 2 === 0) return end + 1;
  }
}
