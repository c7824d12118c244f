/**
 * What is on its way on connections, in numbers: a queue for each direction, and what is kept of a connection in one
 * word.
 */
import { PairMap } from './tables.ts';

const UNKNOWN = -1;
/** The empty queue. */
const EMPTY = 0;
/** Room for how often connections can break in a search. */
const BREAKS = 4;

/** A connection between two servers, as a search sees it. */
export interface Connected {
  /** What is on its way to the one, and to the other: queues. */
  readonly queues: readonly [number, number];
  /** How often it has broken because a packet was lost. */
  readonly breaks: number;
  /** Something was sent since it broke last: only then anybody notices that it breaks. */
  readonly used: boolean;
}

export const UNUSED: Connected = { queues: [EMPTY, EMPTY], breaks: 0, used: false };

export class Queues {
  /** By number: labels, the first to arrive first. */
  readonly #contents: (readonly number[])[] = [[]];
  /** By queue: the same without its first. */
  readonly #rests: number[] = [EMPTY];
  readonly #longer = new PairMap();
  readonly #pairNumbers = new PairMap();
  readonly #pairs: (readonly [number, number])[] = [];

  get bytes(): number {
    return this.#longer.bytes + this.#pairNumbers.bytes;
  }

  /** The label that arrives next; `undefined`: there is none. */
  first(queue: number): number | undefined {
    return this.#contents[queue]![0];
  }

  /** The queue with one more at its end. */
  with(queue: number, label: number): number {
    const known = this.#longer.get(queue, label, UNKNOWN);
    if (known !== UNKNOWN) return known;
    const number = this.#contents.push([...this.#contents[queue]!, label]) - 1;
    this.#longer.set(queue, label, number);
    return number;
  }

  /** The queue without its first. */
  rest(queue: number): number {
    return (this.#rests[queue] ??= this.#contents[queue]!.slice(1).reduce(
      (rest, label) => this.with(rest, label),
      EMPTY,
    ));
  }

  /** The word for a connection, and back. */
  pack({ queues: [one, other], breaks, used }: Connected): number {
    let pair = this.#pairNumbers.get(one, other, UNKNOWN);
    if (pair === UNKNOWN) {
      pair = this.#pairs.push([one, other]) - 1;
      this.#pairNumbers.set(one, other, pair);
    }
    return (pair * BREAKS + breaks) * 2 + (used ? 1 : 0);
  }

  unpack(word: number): Connected {
    const rest = word >> 1;
    return { queues: this.#pairs[Math.floor(rest / BREAKS)]!, breaks: rest % BREAKS, used: (word & 1) === 1 };
  }
}
