/**
 * What was read from bytes lately, by the bytes: a broadcast is read once, and so are the votes of many nodes for the
 * same. It copies nothing: it remembers stretches of the buffer that is read from now, which the event log never changes once
 * it is written, and forgets them with that buffer. Direct-mapped, of a fixed size; what is read is plain data that nobody
 * changes.
 */

const ROWS = 512;
/** So many bytes at either end tell stretches apart, before they are compared. */
const HASHED_BYTES = 16;
/** Room for the salt beside the length of a stretch. */
const SALTS = 256;

export class ByteTable<T> {
  private bytes: Uint8Array = new Uint8Array(0);
  private readonly starts = new Int32Array(ROWS);
  /** Length and salt of the stretch in a row; -1: there is none. */
  private readonly shapes = new Int32Array(ROWS).fill(-1);
  private readonly values = new Array<T | undefined>(ROWS).fill(undefined);
  /** The row of the stretch that was looked for last. */
  private row = 0;

  /**
   * What `bytes[from … to)` was read as; undefined: not known, and `put` may say it.
   * @param salt what it is read as, from 0 to 255
   */
  get(salt: number, bytes: Uint8Array, from: number, to: number): T | undefined {
    if (bytes !== this.bytes) this.begin(bytes);
    const shape = (to - from) * SALTS + salt;
    const row = rowOf(shape, bytes, from, to);
    this.row = row;
    if (this.shapes[row] !== shape) return undefined;
    for (let i = from, at = this.starts[row]!; i < to; i++, at++) if (bytes[at] !== bytes[i]) return undefined;
    return this.values[row];
  }

  /** Remembers what a stretch was read as, right after `get` did not know it. */
  put(salt: number, from: number, to: number, value: T): T {
    const { row } = this;
    this.starts[row] = from;
    this.shapes[row] = (to - from) * SALTS + salt;
    this.values[row] = value;
    return value;
  }

  private begin(bytes: Uint8Array): void {
    this.bytes = bytes;
    this.shapes.fill(-1);
  }
}

/** Numbers stand at the beginning, and what is long is much the same in the middle. */
function rowOf(shape: number, bytes: Uint8Array, from: number, to: number): number {
  let hash = shape;
  const head = Math.min(to, from + HASHED_BYTES);
  let at = from;
  for (; at + 4 <= head; at += 4) hash = mixed(hash, bytes, at);
  for (; at < head; at++) hash = Math.imul(hash ^ bytes[at]!, 0x01000193);
  for (at = Math.max(head, to - HASHED_BYTES); at + 4 <= to; at += 4) hash = mixed(hash, bytes, at);
  for (; at < to; at++) hash = Math.imul(hash ^ bytes[at]!, 0x01000193);
  return (hash ^ (hash >>> 9) ^ (hash >>> 18)) & (ROWS - 1);
}

function mixed(hash: number, bytes: Uint8Array, at: number): number {
  const word = bytes[at]! | (bytes[at + 1]! << 8) | (bytes[at + 2]! << 16) | (bytes[at + 3]! << 24);
  const product = Math.imul(hash ^ word, 0x9e3779b1);
  return product ^ (product >>> 15);
}
