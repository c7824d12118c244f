import { Refusal } from '#util/refusal.ts';

export class EncodingError extends Refusal {
  /** 1-based; null for the whole file. */
  readonly line: number | null;
  constructor(message: string, line: number | null = null) {
    super(message);
    this.name = 'EncodingError';
    this.line = line;
  }
}

const LINE_FEED = 0x0a;

/** The number of bytes sampled to detect UTF-16, in which every other byte of ASCII text is 0. */
const SAMPLE_BYTES = 64;

/**
 * Decodes UTF-8, or UTF-16 with a byte order mark, and strips the mark. Other encodings are refused, because a wrong
 * guess would corrupt letters.
 * @throws EncodingError naming the likely encoding and the remedy
 */
export function fileText(bytes: Uint8Array): string {
  if (startsWith(bytes, [0xff, 0xfe, 0, 0]) || startsWith(bytes, [0, 0, 0xfe, 0xff])) throw notUtf8('UTF-32');
  if (startsWith(bytes, [0xff, 0xfe])) return utf16(bytes, 'utf-16le');
  if (startsWith(bytes, [0xfe, 0xff])) return utf16(bytes, 'utf-16be');
  const body = startsWith(bytes, [0xef, 0xbb, 0xbf]) ? bytes.subarray(3) : bytes;
  if (looksLikeUtf16(body)) throw notUtf8('UTF-16 without a byte order mark');
  const text = utf8(body);
  if (text !== null) return text;
  if (body.includes(0)) throw new EncodingError('this is not a text file');
  const line = firstBadLine(body);
  throw new EncodingError(
    'this line is not UTF-8 text (an editor may call it ANSI or Windows-1252): save the file as UTF-8',
    line,
  );
}

function utf8(bytes: Uint8Array): string | null {
  try {
    return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes);
  } catch {
    return null;
  }
}

function utf16(bytes: Uint8Array, encoding: 'utf-16le' | 'utf-16be'): string {
  // Ignore a trailing odd byte, which a shell can leave when it cuts or appends.
  return new TextDecoder(encoding).decode(bytes.subarray(0, bytes.length & ~1));
}

function notUtf8(encoding: string): EncodingError {
  return new EncodingError(`the file is saved as ${encoding}: save it as UTF-8`);
}

function startsWith(bytes: Uint8Array, mark: readonly number[]): boolean {
  return bytes.length >= mark.length && mark.every((byte, index) => bytes[index] === byte);
}

function looksLikeUtf16(bytes: Uint8Array): boolean {
  const sample = bytes.subarray(0, SAMPLE_BYTES & ~1);
  const zeros = [0, 0];
  for (const [index, byte] of sample.entries()) if (byte === 0) zeros[index % 2]!++;
  // In binary files, zeros occur at both even and odd offsets.
  const [few, many] = zeros.sort((a, b) => a - b) as [number, number];
  return sample.length >= 4 && many > sample.length / 4 && many > 8 * few;
}

function firstBadLine(bytes: Uint8Array): number {
  let line = 1;
  for (let from = 0; ; line++) {
    const end = bytes.indexOf(LINE_FEED, from);
    if (end < 0 || utf8(bytes.subarray(from, end)) === null) return line;
    from = end + 1;
  }
}
