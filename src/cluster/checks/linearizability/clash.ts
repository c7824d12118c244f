/**
 * Picks the few operations that a wrong reply contradicts. Whenever an operation is picked, so are its sources. So an
 * order of the whole history would also explain the picked ones, and leaving out the others invents no contradiction.
 * The appends that a long text merely repeats are not listed.
 */
import { AppendClash } from './append-clash.ts';
import { CLASH_SHOWN, checkHistorySteps, type HistoryCheckOptions } from './check.ts';
import type { Call } from './history.ts';
import { changesNothing, observedValue, tookNoEffect } from './model.ts';
import type { HistoryPart } from './parts.ts';
import { keyOf, renumbered, sourceFinder, transactionOf, valueOf } from './sources.ts';
import { isAppend } from './spelling.ts';

/** Limits on the operations of each search, and on the states of all searches together. */
const [CALLS_MAX, STATES_MAX] = [2000, 400_000];
/** Setting up a search costs about as much as this many states. */
const STATES_PER_TRIAL = 1000;
const WRITES_TRIED = 4;
/** A search tries every unanswered append in every state. */
const APPENDS_MAX = 300;

type ClashOptions = HistoryCheckOptions & { readonly hasAppends: boolean };

/**
 * @param calls by index: a history in which `part` has no order
 * @returns the other operations: the `CLASH_SHOWN` that matter most and then the rest, each in the order of invocation. At
 * a limit, these are more than necessary, at worst the whole part. Empty only if the reply is wrong by itself.
 */
export function* clashOf(
  calls: ReadonlyMap<number, Call>,
  blocked: number,
  part: HistoryPart,
  options: ClashOptions,
): Generator<void, number[]> {
  const search = new ClashSearch(calls, blocked, part, options);
  const appends = options.hasAppends ? new AppendClash(calls, blocked) : null;
  const evident = appends?.evident() ?? null;
  if (evident !== null) return arranged(calls, evident.length > 0 ? search.withOverwrites(evident) : []);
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
  let found = search.fewest?.filter((index) => index !== blocked) ?? all.reverse();
  if (appends !== null && search.fewest !== null) {
    const needed = yield* search.withoutIdleAppends(found);
    const few = [...new Set([...needed, ...appends.disputed(needed)])];
    if (few.length > 0) found = few;
  }
  return arranged(calls, found.length > 0 ? found : search.alternatives());
}

/** @param clash the contradicted replies, then their sources, then the sources of those */
function arranged(calls: ReadonlyMap<number, Call>, clash: readonly number[]): number[] {
  const effectOf = (call: Call) => JSON.stringify([keyOf(call), valueOf(call), transactionOf(call)]);
  const isWrite = (call: Call) => valueOf(call) !== null && !changesNothing(call) && !tookNoEffect(call);
  const answered = clash.map((index) => calls.get(index)!).filter((call) => call.result !== null && isWrite(call));
  const written = new Set(answered.map(effectOf));
  // Many unanswered writes of one value would hide the few operations that matter.
  const [first, spare]: [number[], number[]] = [[], []];
  for (const index of clash) {
    const call = calls.get(index)!;
    const isOpen = call.result === null && isWrite(call);
    (isOpen && written.has(effectOf(call)) ? spare : first).push(index);
    if (isOpen) written.add(effectOf(call));
  }
  const ranked = [...first, ...spare];
  return [ranked.slice(0, CLASH_SHOWN), ranked.slice(CLASH_SHOWN)].flatMap((some) =>
    some.sort((a, b) => calls.get(a)!.invoked - calls.get(b)!.invoked),
  );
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
      const enough = yield* fewestOf(others, (nearest) => contradiction([...picked, ...nearest]));
      if (enough === null) return;
      picked.push(others[enough - 1]!);
      others = others.slice(0, enough - 1);
    }
  }

  /** Leaves out the appends without whose replies the others still have no order. At a limit, it leaves out none. */
  *withoutIdleAppends(clash: readonly number[]): Generator<void, readonly number[]> {
    const { blocked, callAt } = this;
    const appends = clash.filter((index) => isAppend(callAt(index)));
    if (appends.length > APPENDS_MAX) return clash;
    const kept = clash.filter((index) => !isAppend(callAt(index)));
    const contradiction = (more: readonly number[]) => {
      const answered = new Set([blocked, ...kept, ...more]);
      const open = (index: number): Call => ({ ...callAt(index), result: null, returned: Infinity });
      return this.hasNoOrder([blocked, ...clash].map((index) => (answered.has(index) ? callAt(index) : open(index))));
    };
    let others = appends.filter((index) => callAt(index).result !== null);
    while ((yield* contradiction([])) !== true) {
      const enough = yield* fewestOf(others, contradiction);
      if (enough === null) return clash;
      kept.unshift(others[enough - 1]!);
      others = others.slice(0, enough - 1);
    }
    return kept;
  }

  /** Adds the writes other than appends that these operations, or the wrong reply, may have seen. */
  withOverwrites(indices: readonly number[]): number[] {
    const { blocked, callAt } = this;
    const overwrites = this.part.calls.filter((index) => !isAppend(callAt(index)));
    const { sourcesOf } = sourceFinder(callAt, overwrites, true, false, false);
    return closure([blocked, ...indices], (index) => sourcesOf(callAt(index)), Infinity)!.slice(1);
  }

  /**
   * For a reply that is wrong by itself: the last write of its value, which failed or was not committed. Empty if
   * nobody had written the value.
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
    if (last === undefined) return [];
    const ends = ['commit', 'abort'].flatMap((type) => ofType(type, transactionOf(callAt(last))));
    const { sourcesOf } = sourceFinder(callAt, known, options.hasAppends, false, false);
    return closure([last, ...ends], (index) => sourcesOf(callAt(index)), Infinity)!;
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
    if (indices === null) return null;
    const picked = indices.map(this.callAt);
    const hasNoOrder = yield* this.hasNoOrder(keepsIds ? picked : renumbered(picked));
    if (hasNoOrder !== true) return hasNoOrder;
    if (this.fewest === null || indices.length < this.fewest.length) this.fewest = indices;
    return indices;
  }

  /** Returns null at a limit. */
  private *hasNoOrder(calls: readonly Call[]): Generator<void, boolean | null> {
    this.statesLeft -= STATES_PER_TRIAL;
    if (this.statesLeft <= 0) return null;
    const model = calls.every(isOfKey) ? 'register' : 'database';
    const limits = { ...this.options, model, statesMax: this.statesLeft >> 1 } as const;
    const { type, states } = yield* checkHistorySteps({ model, calls }, limits);
    this.statesLeft -= states;
    return type === 'unknown' ? null : type === 'violation';
  }
}

/**
 * Returns how many of the first candidates suffice for a contradiction, so that the last of those is needed. Null if
 * all do not suffice, or at a limit.
 */
function* fewestOf(
  candidates: readonly number[],
  contradiction: (first: readonly number[]) => Generator<void, unknown>,
): Generator<void, number | null> {
  let [few, enough] = [0, candidates.length + 1];
  while (enough - few > 1) {
    const count = Math.min(2 * few + 1, (few + enough) >> 1);
    const trial = yield* contradiction(candidates.slice(0, count));
    if (trial === null) return null;
    if (trial === false) few = count;
    else enough = count;
  }
  return enough > candidates.length ? null : enough;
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
