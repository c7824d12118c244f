/**
 * Detects a dead end when it is entered: a write has destroyed the value that a pending read returned, and no pending
 * write can bring it back. The search would otherwise notice only when the read is due, and try every order of the
 * operations in between.
 */
import { DancingLinks } from './dancing-links.ts';
import type { Call } from './history.ts';
import { changesNothing, observedValue, type ModelValues } from './model.ts';

/** Only so many of a key's pending reads are examined, which bounds the work per state. */
const READS_MAX = 12;
/** Likewise its pending writes. Any further one is assumed to supply the value. */
const WRITES_MAX = 256;

interface Access {
  readonly index: number;
  readonly call: Call;
  readonly value: string | null;
}

/** Accesses in invocation order; `links` holds the positions of the unplaced ones. */
interface Accesses {
  readonly all: readonly Access[];
  readonly links: DancingLinks;
}

export class Lookahead<State> {
  readonly #values: ModelValues<State>;
  readonly #keys = new Map<string, { readonly reads: Accesses; readonly writes: Accesses }>();
  /** By operation: the keys that it may change, and its entries in the lists. */
  readonly #changed: string[][];
  readonly #entries: { readonly links: DancingLinks; readonly position: number }[][];

  /** @param calls in invocation order */
  constructor(values: ModelValues<State>, calls: readonly Call[]) {
    this.#values = values;
    this.#changed = calls.map(() => []);
    this.#entries = calls.map(() => []);
    const buffered = new Map<number, { readonly key: string; readonly value: string }[]>();
    for (const { operation } of calls) if (operation.type === 'write') add(buffered, operation.transaction, operation);
    const [reads, writes] = [new Map<string, Access[]>(), new Map<string, Access[]>()];
    for (const [index, call] of calls.entries()) {
      const [{ operation }, read] = [call, observedValue(call)];
      if (read !== undefined && 'key' in operation) add(reads, operation.key, { index, call, value: read });
      if (changesNothing(call) || operation.type === 'write') continue;
      const committed = operation.type === 'commit' ? (buffered.get(operation.transaction) ?? []) : [];
      for (const { key, value } of 'value' in operation ? [operation] : committed) {
        this.#changed[index]!.push(key);
        if (operation.type !== 'append') add(writes, key, { index, call, value });
      }
    }
    for (const [key, all] of reads)
      this.#keys.set(key, { reads: this.#link(all), writes: this.#link(writes.get(key) ?? []) });
  }

  place(index: number): void {
    for (const { links, position } of this.#entries[index]!) links.remove(position);
  }

  unplace(index: number): void {
    for (const { links, position } of this.#entries[index]!.toReversed()) links.restore(position);
  }

  /** Returns a pending read that no continuation explains after `placed` has led to `state`, or null. */
  strandedRead(state: State, placed: number): number | null {
    for (const key of this.#changed[placed] ?? []) {
      const accesses = this.#keys.get(key);
      if (accesses === undefined) continue;
      const [{ all, links }, held] = [accesses.reads, this.#values.held(state, key)];
      for (let at = links.first, count = 0; at < all.length && count < READS_MAX; at = links.after(at), count++) {
        const read = all[at]!;
        if (!this.#values.leadsTo(held, read.value) && !this.#canSupply(accesses.writes, read)) return read.index;
      }
    }
    return null;
  }

  #canSupply({ all, links }: Accesses, read: Access): boolean {
    let count = 0;
    for (let at = links.first; at < all.length && all[at]!.call.invoked <= read.call.returned; at = links.after(at))
      if (++count > WRITES_MAX || this.#values.leadsTo(all[at]!.value, read.value)) return true;
    return false;
  }

  #link(all: readonly Access[]): Accesses {
    const links = new DancingLinks(all.length, [...all.keys()]);
    for (const [position, { index }] of all.entries()) this.#entries[index]!.push({ links, position });
    return { all, links };
  }
}

function add<Key, Item>(lists: Map<Key, Item[]>, key: Key, item: Item): void {
  const list = lists.get(key);
  if (list === undefined) lists.set(key, [item]);
  else list.push(item);
}
