/**
 * The visited states in discovery order, which doubles as the search queue. States are stored in blocks and indexed by
 * a hash table with linear probing.
 */
import type { PackedState } from '#protocols/kit/spec/specification.ts';

const BLOCK_BITS = 16;
const BLOCK = 1 << BLOCK_BITS;
const TABLE_BITS_MIN = 12;
const FILL_MAX = 0.7;

export class Visited {
  readonly #words: number;
  readonly #blocks: Int32Array[] = [];
  /** Each state's predecessor; −1 for an initial state. */
  readonly #parents: Int32Array[] = [];
  /**
   * A free slot is 0. Otherwise, the low bits hold a state's index plus one, and the bits beyond the table's size come
   * from the state's hash. They rule out most other states without a look at their words, which would miss the cache.
   */
  #table = new Int32Array(1 << TABLE_BITS_MIN);
  #size = 0;

  constructor(words: number) {
    this.#words = words;
  }

  get size(): number {
    return this.#size;
  }

  get bytes(): number {
    return 4 * (this.#table.length + this.#blocks.length * BLOCK * (this.#words + 1));
  }

  /** The result is true if the state is new. */
  add(state: PackedState, parent: number): boolean {
    const { size } = this;
    return this.number(state, parent) === size;
  }

  /** This method returns the state's index, and adds the state if it is new. */
  number(state: PackedState, parent: number): number {
    const table = this.#table;
    const last = table.length - 1;
    const hashed = hash(state, this.#words);
    const tag = hashed & ~last;
    let slot = hashed & last;
    for (let entry = table[slot]!; entry !== 0; entry = table[slot]!) {
      if ((entry & ~last) === tag && this.#equals((entry & last) - 1, state)) return (entry & last) - 1;
      slot = (slot + 1) & last;
    }
    const index = this.#size++;
    table[slot] = tag | (index + 1);
    this.#put(index, state, parent);
    if (this.#size > table.length * FILL_MAX) this.#grow();
    return index;
  }

  read(index: number, into: PackedState): void {
    const block = this.#blocks[index >> BLOCK_BITS]!;
    const at = (index & (BLOCK - 1)) * this.#words;
    for (let word = 0; word < this.#words; word++) into[word] = block[at + word]!;
  }

  parent(index: number): number {
    return this.#parents[index >> BLOCK_BITS]![index & (BLOCK - 1)]!;
  }

  #put(index: number, state: PackedState, parent: number): void {
    if ((index & (BLOCK - 1)) === 0) {
      this.#blocks.push(new Int32Array(BLOCK * this.#words));
      this.#parents.push(new Int32Array(BLOCK));
    }
    const block = this.#blocks[index >> BLOCK_BITS]!;
    const at = (index & (BLOCK - 1)) * this.#words;
    for (let word = 0; word < this.#words; word++) block[at + word] = state[word]!;
    this.#parents[index >> BLOCK_BITS]![index & (BLOCK - 1)] = parent;
  }

  #equals(index: number, state: PackedState): boolean {
    const block = this.#blocks[index >> BLOCK_BITS]!;
    const at = (index & (BLOCK - 1)) * this.#words;
    for (let word = 0; word < this.#words; word++) if (block[at + word] !== state[word]) return false;
    return true;
  }

  #grow(): void {
    const table = new Int32Array(this.#table.length * 2);
    const last = table.length - 1;
    const state = new Int32Array(this.#words);
    for (let index = 0; index < this.#size; index++) {
      this.read(index, state);
      const hashed = hash(state, this.#words);
      let slot = hashed & last;
      while (table[slot] !== 0) slot = (slot + 1) & last;
      table[slot] = (hashed & ~last) | (index + 1);
    }
    this.#table = table;
  }
}

/** The hash mixes well into its low bits, which index the table. */
function hash(state: PackedState, words: number): number {
  let mixed = 0;
  for (let word = 0; word < words; word++) {
    mixed = Math.imul(mixed ^ state[word]!, 0x9e3779b1);
    mixed ^= mixed >>> 15;
  }
  mixed = Math.imul(mixed, 0x85ebca6b);
  return mixed ^ (mixed >>> 13);
}
