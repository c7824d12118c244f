/**
 * Picks the few operations that a wrong reply contradicts. Whenever an operation is picked, so are its sources. So an
 * order of the whole history would also explain the picked ones, and leaving out the others invents no contradiction.
 */
import { checkHistorySteps, type HistoryCheckOptions } from './check.ts';
import type { Call } from './history.ts';
import { changesNothing, observedValue, tookNoEffect } from './model.ts';
import type { HistoryPart } from './parts.ts';
import { keyOf, renumbered, sourceFinder, transactionOf, valueOf } from './sources.ts';

/** Limits on the operations of each search, and on the states of all searches together. */
const [CALLS_MAX, STATES_MAX] = [2000, 400_000];
/** Setting up a search costs about as much as this many states. */
const STATES_PER_TRIAL = 1000;
const WRITES_TRIED = 4;

type ClashOptions = HistoryCheckOptions & { readonly hasAppends: boolean };

/**
 * @param calls by index: a history in which `part` has no order
 * @returns the other operations, in the order of their invocation. At a limit, these are more than necessary, at worst
 * the whole part. Empty only if nothing else could have written what the reply shows.
 */
export function* clashOf(
  calls: ReadonlyMap<number, Call>,
  blocked: number,
  part: HistoryPart,
  options: ClashOptions,
): Generator<void, number[]> {
  const search = new ClashSearch(calls, blocked, part, options);
  const others = part.calls.filter((index) => index !== blocked);
  const related = search.related(others);
  const hasTransactions = part.calls.some((index) => !isOfKey(calls.get(index)!));
  // The service's limits and a gap in the IDs depend on transactions that are otherwise irrelevant.
  if (hasTransactions && !part.objects.includes('all')) {
    yield* search.among(related, false);
    if (related.length < others.length) yield* search.among(others, false);
  }
  yield* search.among(others, true);
  const all = others.filter((index) => calls.get(index)!.result !== null || !changesNothing(calls.get(index)!));
  const found = search.fewest?.filter((index) => index !== blocked) ?? all;
  const clash = found.length > 0 ? found : search.alternatives();
  return clash.sort((a, b) => calls.get(a)!.invoked - calls.get(b)!.invoked);
}

const isOfKey = (call: Call): boolean => transactionOf(call) === null && keyOf(call) !== null;

class ClashSearch {
  /** The smallest set that is known to have no order. */
  fewest: number[] | null = null;
  private statesLeft = STATES_MAX;
  private readonly calls: ReadonlyMap<number, Call>;
  private readonly blocked: number;
  private readonly part: HistoryPart;
  private readonly options: ClashOptions;

  constructor(calls: ReadonlyMap<number, Call>, blocked: number, part: HistoryPart, options: ClashOptions) {
    this.calls = calls;
    this.blocked = blocked;
    this.part = part;
    this.options = options;
  }

  /** Returns the operations on the wrong reply's key or transaction, which mostly suffice. */
  related(indices: readonly number[]): number[] {
    const { callAt } = this;
    const wrong = callAt(this.blocked);
    if (wrong.operation.type === 'begin') return indices.filter((index) => callAt(index).operation.type === 'begin');
    const isOnKey = (call: Call): boolean => keyOf(call) !== null && keyOf(call) === keyOf(wrong);
    const transactions = new Set([wrong, ...indices.map(callAt).filter(isOnKey)].map(transactionOf));
    transactions.delete(null);
    return indices.filter((index) => isOnKey(callAt(index)) || transactions.has(transactionOf(callAt(index))));
  }

  /** Searches the replies, nearest first, unless a clash is known already. @param keepsIds see `sourceFinder` */
  *among(indices: readonly number[], keepsIds: boolean): Generator<void, void> {
    if (this.fewest !== null) return;
    const { blocked, callAt } = this;
    const contradiction = this.tester(keepsIds);
    const distance = (index: number): number => Math.abs(callAt(index).returned - callAt(blocked).returned);
    const picked = [blocked];
    let others = indices.filter((index) => callAt(index).result !== null).sort((a, b) => distance(a) - distance(b));
    for (;;) {
      const found = yield* contradiction(picked);
      if (found === null) return;
      if (found !== false) {
        // A read that was picked may only stand for a write that suffices alone.
        for (const write of found.slice(picked.length).slice(-WRITES_TRIED)) yield* contradiction([blocked, write]);
        return;
      }
      // Find the fewest of the nearest replies that suffice. The farthest of them is needed.
      let [few, enough] = [0, others.length + 1];
      while (enough - few > 1) {
        const count = Math.min(2 * few + 1, (few + enough) >> 1);
        const trial = yield* contradiction([...picked, ...others.slice(0, count)]);
        if (trial === null) return;
        if (trial === false) few = count;
        else enough = count;
      }
      if (enough > others.length) return;
      picked.push(others[enough - 1]!);
      others = others.slice(0, enough - 1);
    }
  }

  /**
   * For a reply that is wrong by itself: the last write of its value, which failed or was not committed, or else the
   * writes that it could have seen instead.
   */
  alternatives(): number[] {
    const { calls, callAt, options } = this;
    const wrong = callAt(this.blocked);
    const seen = observedValue(wrong);
    const isSource = (call: Call) => seen != null && keyOf(call) === keyOf(wrong) && valueOf(call) === seen;
    const known = [...calls.keys()].filter((index) => index !== this.blocked);
    const ofType = (type: string, transaction: number | null) =>
      known.filter((index) => callAt(index).operation.type === type && transactionOf(callAt(index)) === transaction);
    const last = known.findLast((index) => {
      return (tookNoEffect(callAt(index)) || callAt(index).operation.type === 'write') && isSource(callAt(index));
    });
    const ends =
      last === undefined ? [] : ['commit', 'abort'].flatMap((type) => ofType(type, transactionOf(callAt(last))));
    const { sourcesOf, visibleTo } = sourceFinder(callAt, known, options.hasAppends, false, false);
    const shown = last === undefined ? visibleTo(wrong) : [last, ...ends];
    return closure(shown, (index) => sourcesOf(callAt(index)), Infinity)!;
  }

  private readonly callAt = (index: number): Call => this.calls.get(index)!;

  /** Its result is the operations with their sources if they have no order, false if they have one, and null at a limit. */
  private tester(keepsIds: boolean): (picked: readonly number[]) => Generator<void, number[] | false | null> {
    const { callAt, part, options } = this;
    const isCrowded = part.objects.includes('all');
    const { sourcesOf, enablersOf } = sourceFinder(callAt, part.calls, options.hasAppends, keepsIds, isCrowded);
    const enablers = enablersOf(callAt(this.blocked));
    return (picked) =>
      this.trial(
        closure([...picked, ...enablers], (index) => sourcesOf(callAt(index)), CALLS_MAX),
        keepsIds,
      );
  }

  private *trial(indices: number[] | null, keepsIds: boolean): Generator<void, number[] | false | null> {
    this.statesLeft -= STATES_PER_TRIAL;
    if (indices === null || this.statesLeft <= 0) return null;
    const picked = indices.map(this.callAt);
    const model = picked.every(isOfKey) ? 'register' : 'database';
    const calls = keepsIds ? picked : renumbered(picked);
    const limits = { ...this.options, model, statesMax: this.statesLeft >> 1 } as const;
    const { type, states } = yield* checkHistorySteps({ model, calls }, limits);
    this.statesLeft -= states;
    if (type !== 'violation') return type === 'unknown' ? null : false;
    if (this.fewest === null || indices.length < this.fewest.length) this.fewest = indices;
    return indices;
  }
}

/** Returns the operations followed by their direct and indirect sources, or null if they are more than `most`. */
function closure(indices: readonly number[], sourcesOf: (index: number) => readonly number[], most: number) {
  const all = new Set(indices);
  for (const index of all) {
    for (const source of sourcesOf(index)) all.add(source);
    if (all.size > most) return null;
  }
  return [...all];
}
