/**
 * A fixed-size, direct-mapped cache of decoded values, keyed by their bytes, so that a broadcast is decoded once. It
 * copies nothing: it stores ranges of the event log's buffers, which are append-only. It keeps those of the current
 * buffer and the one before, since a leader's save and its followers' often lie in two. Cached values must not be mutated.
 */

const ROWS = 512;
/** Only this many bytes at each end of a range are hashed. */
const HASHED_BYTES = 16;
/** A salt must be below this limit, because it is packed with the range's length. */
const SALTS = 256;
const NO_WORDS = new DataView(new ArrayBuffer(0));

export class ByteTable<T> {
  private bytes: Uint8Array = new Uint8Array(0);
  private words: DataView = NO_WORDS;
  /** The buffer that each row's range lies in. */
  private readonly sources = new Array<DataView>(ROWS).fill(NO_WORDS);
  private readonly starts = new Int32Array(ROWS);
  /** The length and salt of each row's byte range, packed into one integer; -1 for an empty row. */
  private readonly shapes = new Int32Array(ROWS).fill(-1);
  private readonly values = new Array<T | undefined>(ROWS).fill(undefined);

  /**
   * Returns the cached value of `bytes[from … to)`, or undefined on a miss.
   * @param salt the type of the value, 0 to 255
   */
  get(salt: number, bytes: Uint8Array, from: number, to: number): T | undefined {
    if (bytes !== this.bytes) this.switchBuffer(bytes);
    const { words } = this;
    const shape = (to - from) * SALTS + salt;
    const row = rowOf(shape, words, from, to);
    if (this.shapes[row] !== shape) return undefined;
    const source = this.sources[row]!;
    let at = this.starts[row]!;
    let own = from;
    for (; own + 4 <= to; own += 4, at += 4)
      if (source.getInt32(at, true) !== words.getInt32(own, true)) return undefined;
    for (; own < to; own++, at++) if (source.getUint8(at) !== bytes[own]) return undefined;
    return this.values[row];
  }

  /** Caches `value` for the bytes `from … to` of the buffer that was last passed to `get`. */
  put(salt: number, from: number, to: number, value: T): T {
    const shape = (to - from) * SALTS + salt;
    const row = rowOf(shape, this.words, from, to);
    this.sources[row] = this.words;
    this.starts[row] = from;
    this.shapes[row] = shape;
    this.values[row] = value;
    return value;
  }

  private switchBuffer(bytes: Uint8Array): void {
    for (let row = 0; row < ROWS; row++) {
      if (this.sources[row] === this.words) continue;
      this.sources[row] = NO_WORDS;
      this.shapes[row] = -1;
    }
    this.bytes = bytes;
    this.words = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  }
}

/**
 * Returns the cache row for a byte range. Only the two ends of the range are hashed, because encoded values begin with
 * their numbers, and long values differ little in the middle.
 */
function rowOf(shape: number, words: DataView, from: number, to: number): number {
  let hash = shape;
  const head = Math.min(to, from + HASHED_BYTES);
  let at = from;
  for (; at + 4 <= head; at += 4) hash = mixed(hash, words.getInt32(at, true));
  for (at = Math.max(at, to - HASHED_BYTES); at + 4 <= to; at += 4) hash = mixed(hash, words.getInt32(at, true));
  for (; at < to; at++) hash = mixed(hash, words.getUint8(at));
  return hash & (ROWS - 1);
}

function mixed(hash: number, word: number): number {
  const product = Math.imul(hash ^ word, 0x9e3779b1);
  return product ^ (product >>> 15);
}
