/**
 * The search's visited set: a hash set of strings with linear probing. The strings are stored in typed arrays, because
 * exhausting the JavaScript heap would abort the process.
 */

/** Block sizes, in code units. The first block is small because most searches are short. */
const BLOCK_MIN = 1 << 10;
const BLOCK_MAX = 1 << 22;
const TABLE_MIN = 1 << 6;
/** The load factor at which the table doubles. */
const FILL_MAX = 0.6;
/** Integers per entry: hash, block, offset and length. */
const FIELDS = 4;

export class VisitedKeys {
  bytes = 0;
  readonly #blocks: Uint16Array[] = [];
  #used = 0;
  #entries = new Int32Array(0);
  /** Each slot holds an entry's index plus one, or 0 if it is free. */
  #table = new Int32Array(0);
  #size = 0;

  /**
   * @returns whether the name is new
   * @throws RangeError if out of memory
   */
  add(name: string): boolean {
    if (this.#size >= this.#table.length * FILL_MAX) this.#grow();
    const hash = hashOf(name);
    const last = this.#table.length - 1;
    let slot = hash & last;
    for (let entry = this.#table[slot]!; entry !== 0; entry = this.#table[slot]!) {
      if (this.#entries[FIELDS * (entry - 1)] === hash && this.#equals(entry - 1, name)) return false;
      slot = (slot + 1) & last;
    }
    this.#put(name, hash);
    this.#table[slot] = this.#size;
    return true;
  }

  #put(name: string, hash: number): void {
    let block = this.#blocks.at(-1);
    if (block === undefined || this.#used + name.length > block.length) {
      const size = Math.max(name.length, Math.min(BLOCK_MAX, 2 * (block?.length ?? BLOCK_MIN / 2)));
      block = new Uint16Array(size);
      this.#blocks.push(block);
      this.#used = 0;
      this.bytes += block.byteLength;
    }
    for (let i = 0; i < name.length; i++) block[this.#used + i] = name.charCodeAt(i);
    this.#entries.set([hash, this.#blocks.length - 1, this.#used, name.length], FIELDS * this.#size++);
    this.#used += name.length;
  }

  #equals(entry: number, name: string): boolean {
    const at = FIELDS * entry;
    if (this.#entries[at + 3] !== name.length) return false;
    const block = this.#blocks[this.#entries[at + 1]!]!;
    const from = this.#entries[at + 2]!;
    for (let i = 0; i < name.length; i++) if (block[from + i] !== name.charCodeAt(i)) return false;
    return true;
  }

  #grow(): void {
    const slots = Math.max(TABLE_MIN, 2 * this.#table.length);
    const table = new Int32Array(slots);
    const entries = new Int32Array(FIELDS * Math.ceil(slots * FILL_MAX));
    entries.set(this.#entries);
    this.bytes += table.byteLength - this.#table.byteLength + entries.byteLength - this.#entries.byteLength;
    for (let entry = 0; entry < this.#size; entry++) {
      let slot = entries[FIELDS * entry]! & (slots - 1);
      while (table[slot] !== 0) slot = (slot + 1) & (slots - 1);
      table[slot] = entry + 1;
    }
    this.#table = table;
    this.#entries = entries;
  }
}

/** The hash mixes well into its low bits, which index the table. */
function hashOf(name: string): number {
  let hash = name.length;
  for (let i = 0; i < name.length; i++) {
    hash = Math.imul(hash ^ name.charCodeAt(i), 0x9e3779b1);
    hash ^= hash >>> 15;
  }
  hash = Math.imul(hash, 0x85ebca6b);
  return hash ^ (hash >>> 13);
}
