/** Numbers a few distinct items in order of appearance, so that a set of them fits in a bit mask. */
import { Refusal } from '#util/refusal.ts';

const NUMBERED_MAX = 31;

export class BitNumbering<T> {
  readonly all: T[] = [];
  readonly #isSame: (a: T, b: T) => boolean;
  readonly #keep: (thing: T) => T;

  /** @param keep returns the copy to store for a new item */
  constructor(isSame: (a: T, b: T) => boolean, keep: (thing: T) => T) {
    this.#isSame = isSame;
    this.#keep = keep;
  }

  /** @throws Refusal for more than `NUMBERED_MAX` items */
  bit(thing: T): number {
    let at = this.all.findIndex((known) => this.#isSame(known, thing));
    if (at < 0) {
      at = this.all.push(this.#keep(thing)) - 1;
      if (at >= NUMBERED_MAX)
        throw new Refusal(
          `the scope is too large: there are more than ${NUMBERED_MAX} ballots with a value. Search fewer rounds, proposers or values`,
        );
    }
    return 1 << at;
  }

  of(bits: number): T[] {
    return this.all.filter((_, at) => ((bits >> at) & 1) === 1);
  }
}
