/** Packs the variables of a specification into 32-bit words. */
import type { PackedState } from './specification.ts';

export interface BitField {
  readonly word: number;
  readonly shift: number;
  /** The field's bit mask, before shifting. */
  readonly mask: number;
}

const WORD_BITS = 32;
/** Fields have at most 31 bits, so that their values are never negative. */
const FIELD_BITS_MAX = 31;

export class BitLayout {
  readonly #free: number[] = [];

  get words(): number {
    return this.#free.length;
  }

  /** Allocates a field of `count` bits, 1 to 31. */
  bits(count: number): BitField {
    if (count < 1 || count > FIELD_BITS_MAX) throw new RangeError(`a field of ${count} bits`);
    let word = this.#free.findIndex((free) => free >= count);
    if (word < 0) word = this.#free.push(WORD_BITS) - 1;
    const shift = WORD_BITS - this.#free[word]!;
    this.#free[word]! -= count;
    return { word, shift, mask: 2 ** count - 1 };
  }

  upTo(most: number): BitField {
    return this.bits(Math.max(1, WORD_BITS - Math.clz32(most)));
  }
}

export function read(state: PackedState, { word, shift, mask }: BitField): number {
  return (state[word]! >>> shift) & mask;
}

export function write(state: PackedState, { word, shift, mask }: BitField, value: number): void {
  state[word] = (state[word]! & ~(mask << shift)) | (value << shift);
}

export function add(state: PackedState, { word, shift }: BitField, set: number): void {
  state[word]! |= set << shift;
}

export function copy(from: PackedState, to: PackedState): void {
  for (let word = 0; word < from.length; word++) to[word] = from[word]!;
}

export function times<T>(count: number, make: (index: number) => T): T[] {
  return Array.from({ length: count }, (_, index) => make(index));
}
