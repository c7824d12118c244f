import type { Call } from './history.ts';
import { DancingLinks } from './dancing-links.ts';
import { changesNothing, type SequentialModel } from './model.ts';

/** The operations that touch one object. `calls` is ascending; `links` holds the positions of the unplaced ones. */
interface ObjectAccesses {
  readonly calls: number[];
  readonly writes: boolean[];
  links: DancingLinks;
  /** The serial number of the last set built by `stubbornSets` that included all operations on this object. */
  takenBy: number;
}

interface ObjectAccess {
  readonly object: ObjectAccesses;
  readonly position: number;
  readonly writes: boolean;
}

/** The maximum number of stubborn sets (see `stubbornSets`) tried per search step. */
const SETS_MAX = 24;

export class PendingCalls {
  readonly #calls: readonly Call[];
  readonly #reading: readonly boolean[];
  readonly #touches: ObjectAccess[][] = [];
  readonly #byInvocation: DancingLinks;
  /** The answered operations that are not yet placed in the order, sorted by when they returned. */
  readonly #byReturn: DancingLinks;
  /** Each element is the number of the last stubborn set that included the operation. */
  readonly #found: Int32Array;
  #sets = 0;

  /** @param calls in invocation order */
  constructor(model: SequentialModel<unknown>, calls: readonly Call[]) {
    this.#calls = calls;
    this.#reading = calls.map((call) => call.result !== null && changesNothing(call));
    const indices = calls.map((_, index) => index);
    const answered = indices.filter((index) => calls[index]!.result !== null);
    this.#byInvocation = new DancingLinks(calls.length, indices);
    this.#byReturn = new DancingLinks(
      calls.length,
      answered.sort((a, b) => calls[a]!.returned - calls[b]!.returned),
    );
    this.#found = new Int32Array(calls.length);
    this.#touch(model);
  }

  /** Whether every answered operation has been placed in the order, which ends the search. */
  get done(): boolean {
    return this.#byReturn.first === this.#calls.length;
  }

  /** Returns the operations that can come next. `reading` is the subset that is answered and read-only. */
  candidates(): { readonly candidates: readonly number[]; readonly reading: readonly number[] } {
    const limit = this.#limit;
    const candidates: number[] = [];
    const reading: number[] = [];
    for (let index = this.#byInvocation.first; index < this.#calls.length; index = this.#byInvocation.after(index)) {
      if (this.#calls[index]!.invoked > limit) break;
      candidates.push(index);
      if (this.#reading[index]) reading.push(index);
    }
    return { candidates, reading };
  }

  /**
   * Yields stubborn sets of candidates: any valid order of the pending operations can be rearranged to start with a
   * member of the set. The first set contains the operation that returned first.
   */
  *stubbornSets(candidates: readonly number[]): Generator<readonly number[], void> {
    const before = this.#sets;
    yield this.#stubbornSet(this.#byReturn.first);
    for (const seed of candidates) {
      if (this.#sets - before === SETS_MAX) return;
      if (this.#calls[seed]!.result !== null && this.#found[seed]! <= before) yield this.#stubbornSet(seed);
    }
  }

  firstReturned(set: readonly number[]): number {
    return set.reduce((a, b) => (this.#calls[b]!.returned < this.#calls[a]!.returned ? b : a));
  }

  placedKey(highest: number): string {
    let name = `${highest}`;
    for (let index = this.#byInvocation.first; index < highest; index = this.#byInvocation.after(index))
      name += `,${index}`;
    return name;
  }

  place(index: number): void {
    this.#byInvocation.remove(index);
    if (this.#calls[index]!.result !== null) this.#byReturn.remove(index);
    for (const { object, position } of this.#touches[index]!) object.links.remove(position);
  }

  /** Operations must be unplaced in the reverse order of their placement. */
  unplace(index: number): void {
    this.#byInvocation.restore(index);
    if (this.#calls[index]!.result !== null) this.#byReturn.restore(index);
    for (const { object, position } of this.#touches[index]!) object.links.restore(position);
  }

  /**
   * The earliest return position of an unplaced operation. An operation that was invoked later cannot come next in the
   * order.
   */
  get #limit(): number {
    return this.#calls[this.#byReturn.first]!.returned;
  }

  /**
   * Builds the smallest set of operations that contains the answered candidate `seed`, such that no conflicting
   * operation outside the set can be ordered before its members. If a conflicting operation cannot come next yet, the
   * pending operation that returned first joins the set in its place.
   */
  #stubbornSet(seed: number): number[] {
    const mark = ++this.#sets;
    const set = [seed];
    let bound = this.#calls[seed]!.returned;
    this.#found[seed] = mark;
    const add = (index: number): void => {
      if (this.#found[index] === mark) return;
      this.#found[index] = mark;
      set.push(index);
      bound = Math.min(bound, this.#calls[index]!.returned);
    };
    const first = this.#byReturn.first;
    const limit = this.#limit;
    for (let i = 0; i < set.length; i++) {
      for (const { object, writes: changes } of this.#touches[set[i]!]!) {
        if (object.takenBy === mark) continue;
        if (changes) object.takenBy = mark;
        const { calls, writes, links } = object;
        for (let position = links.first; position < calls.length; position = links.after(position)) {
          const other = calls[position]!;
          const { invoked } = this.#calls[other]!;
          if (invoked > bound) break;
          if (changes || writes[position]) add(invoked > limit ? first : other);
        }
      }
    }
    return set;
  }

  #touch(model: SequentialModel<unknown>): void {
    const objects = new Map<string, ObjectAccesses>();
    for (const [index, call] of this.#calls.entries()) {
      const { reads, writes } = model.touched(call);
      const touches: ObjectAccess[] = [];
      const changed = new Set(writes);
      for (const name of new Set([...writes, ...reads])) {
        let object = objects.get(name);
        if (object === undefined)
          objects.set(name, (object = { calls: [], writes: [], links: new DancingLinks(0, []), takenBy: 0 }));
        const changes = changed.has(name);
        touches.push({ object, position: object.calls.length, writes: changes });
        object.calls.push(index);
        object.writes.push(changes);
      }
      this.#touches.push(touches);
    }
    for (const object of objects.values())
      object.links = new DancingLinks(
        object.calls.length,
        object.calls.map((_, position) => position),
      );
  }
}
