/** Fast decoding for checkers: compares encoded fields with expected values in place, to avoid allocations. */
import type { Reader } from './codec.ts';

/** Maximum length of text decoded in one `String.fromCharCode` call, whose argument count is limited. */
const ASCII_MAX = 4096;
/**
 * Reusable buffers of character codes, by length. Plain arrays are faster to pass as arguments than byte arrays. The
 * list is filled, because a long gap would turn it into a dictionary.
 */
const characters = new Array<number[] | undefined>(ASCII_MAX + 1).fill(undefined);
const DELETION = literal('\u0004null');

/** Converts ASCII text to bytes, which are faster to compare than characters. */
function literal(text: string): Uint8Array {
  return Uint8Array.from(text, (character) => character.charCodeAt(0));
}

/** Consumes the `expected` bytes if they come next. @returns whether they matched */
function skip(reader: Reader, expected: Uint8Array): boolean {
  const { bytes, at } = reader;
  const { length } = expected;
  if (at + length > reader.end) return false;
  for (let i = 0; i < length; i++) if (bytes[at + i] !== expected[i]) return false;
  reader.at = at + length;
  return true;
}

function skipAscii(reader: Reader, text: string): boolean {
  const { bytes, at } = reader;
  const { length } = text;
  if (at + length > reader.end) return false;
  for (let i = 0; i < length; i++) if (bytes[at + i] !== text.charCodeAt(i) || bytes[at + i]! > 0x7f) return false;
  reader.at = at + length;
  return true;
}

/** Consumes the value of a deleted record (length-prefixed `null`) if it comes next. */
export function skipDeletion(reader: Reader): boolean {
  return skip(reader, DELETION);
}

export function skipText(reader: Reader, text: string): boolean {
  const start = reader.at;
  const length = reader.uint();
  if (length === text.length && skipAscii(reader, text)) return true;
  reader.at = start;
  // Non-ASCII text has more bytes than characters, so decode it to compare.
  if (length > text.length && !isAscii(text) && reader.text() === text) return true;
  reader.at = start;
  return false;
}

function isAscii(text: string): boolean {
  for (let i = 0; i < text.length; i++) if (text.charCodeAt(i) > 0x7f) return false;
  return true;
}

/** Like `Reader.text`, but builds ASCII text in one call, because concatenated strings are slow to parse. */
export function textIn(reader: Reader): string {
  const { bytes, at: start } = reader;
  const length = reader.uint();
  const from = reader.at;
  const to = from + length;
  if (length <= ASCII_MAX && to <= reader.end) {
    const own = (characters[length] ??= new Array<number>(length).fill(0));
    let codes = 0;
    for (let i = 0; i < length; i++) codes |= own[i] = bytes[from + i]!;
    reader.at = to;
    if (codes < 0x80) return String.fromCharCode.apply(null, own);
  }
  reader.at = start;
  return reader.text();
}

/**
 * Memoises a pure function by storing the result on its argument, which is faster than a `WeakMap`. Hits are common,
 * because identical records share one object.
 */
export function readOnce<Given extends object, Read extends object>(
  read: (given: Given) => Read,
): (given: Given) => Read {
  const found = Symbol('read');
  return (given) => ((given as { [found]?: Read })[found] ??= read(given));
}
