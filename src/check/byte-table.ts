/**
 * What was read from bytes lately, by the bytes: a broadcast is read once, and so are the votes of many nodes for the
 * same. It copies nothing: it remembers stretches of the buffer that is read from now, which the event log never
 * changes once it is written, and forgets them with that buffer. Direct-mapped, of a fixed size; what is read is plain
 * data that nobody changes.
 */

const ROWS = 512;
/** So many bytes at either end tell stretches apart, before they are compared. */
const HASHED_BYTES = 16;
/** Room for the salt beside the length of a stretch. */
const SALTS = 256;
const NO_WORDS = new DataView(new ArrayBuffer(0));

export class ByteTable<T> {
  private bytes: Uint8Array = new Uint8Array(0);
  /** The same bytes, to be read four at a time. */
  private words: DataView = NO_WORDS;
  private readonly starts = new Int32Array(ROWS);
  /** Length and salt of the stretch in a row; -1: there is none. */
  private readonly shapes = new Int32Array(ROWS).fill(-1);
  private readonly values = new Array<T | undefined>(ROWS).fill(undefined);

  /**
   * What `bytes[from … to)` was read as; undefined: not known, and `put` may say it.
   * @param salt what it is read as, from 0 to 255
   */
  get(salt: number, bytes: Uint8Array, from: number, to: number): T | undefined {
    if (bytes !== this.bytes) this.begin(bytes);
    const { words } = this;
    const shape = (to - from) * SALTS + salt;
    const row = rowOf(shape, words, from, to);
    if (this.shapes[row] !== shape) return undefined;
    let at = this.starts[row]!;
    let own = from;
    for (; own + 4 <= to; own += 4, at += 4)
      if (words.getInt32(at, true) !== words.getInt32(own, true)) return undefined;
    for (; own < to; own++, at++) if (bytes[at] !== bytes[own]) return undefined;
    return this.values[row];
  }

  /** Remembers what a stretch was read as, of the bytes that `get` was given last. */
  put(salt: number, from: number, to: number, value: T): T {
    const shape = (to - from) * SALTS + salt;
    const row = rowOf(shape, this.words, from, to);
    this.starts[row] = from;
    this.shapes[row] = shape;
    this.values[row] = value;
    return value;
  }

  private begin(bytes: Uint8Array): void {
    this.bytes = bytes;
    this.words = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
    this.shapes.fill(-1);
  }
}

/** Numbers stand at the beginning, and what is long is much the same in the middle. */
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
