import type { Call } from './history.ts';
import { DancingLinks } from './dancing-links.ts';
import { predecessorsIn } from './local-reads.ts';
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
const NONE: readonly number[] = [];

export class PendingCalls {
  readonly #calls: readonly Call[];
  readonly #reading: readonly boolean[];
  readonly #touches: ObjectAccess[][] = [];
  /** The unplaced operations, except for local reads: any number of those can be backdated to one position. */
  readonly #byInvocation: DancingLinks;
  /** By operation: what a local read must follow, and the local reads that must follow it. */
  readonly #predecessors: readonly (readonly number[] | undefined)[];
  readonly #successors = new Map<number, number[]>();
  /** The unplaced local reads whose predecessors are all placed. */
  readonly #ready = new Set<number>();
  readonly #isPlaced: Uint8Array;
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
    this.#isPlaced = new Uint8Array(calls.length);
    this.#predecessors = predecessorsIn(calls);
    for (const [index, predecessors] of this.#predecessors.entries()) {
      if (predecessors?.length === 0) this.#ready.add(index);
      for (const other of predecessors ?? [])
        this.#successors.set(other, [...(this.#successors.get(other) ?? []), index]);
    }
    this.#byInvocation = new DancingLinks(
      calls.length,
      indices.filter((index) => this.#predecessors[index] === undefined),
    );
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
    for (const index of this.#ready) {
      if (this.#calls[index]!.invoked > limit) continue;
      candidates.push(index);
      reading.push(index);
    }
    return { candidates, reading };
  }

  /** Returns an unplaced operation that a local read must follow, if there is one. */
  awaitedBy(index: number): number | undefined {
    return this.#predecessors[index]?.find((other) => this.#isPlaced[other] === 0);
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
    return this.#ready.size === 0 ? name : `${name};${[...this.#ready].sort((a, b) => a - b).join()}`;
  }

  place(index: number): void {
    this.#isPlaced[index] = 1;
    if (this.#predecessors[index] === undefined) this.#byInvocation.remove(index);
    else this.#ready.delete(index);
    for (const read of this.#successors.get(index) ?? NONE)
      if (this.awaitedBy(read) === undefined) this.#ready.add(read);
    if (this.#calls[index]!.result !== null) this.#byReturn.remove(index);
    for (const { object, position } of this.#touches[index]!) object.links.remove(position);
  }

  /** Operations must be unplaced in the reverse order of their placement. */
  unplace(index: number): void {
    this.#isPlaced[index] = 0;
    if (this.#predecessors[index] === undefined) this.#byInvocation.restore(index);
    else this.#ready.add(index);
    for (const read of this.#successors.get(index) ?? NONE) this.#ready.delete(read);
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
   * pending operation that returned first joins the set in its place. A local read that must wait brings in the
   * operation that it waits for.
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
      const awaited = this.awaitedBy(set[i]!);
      if (awaited !== undefined) {
        add(awaited);
        continue;
      }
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
