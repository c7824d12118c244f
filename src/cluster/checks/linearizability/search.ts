/**
 * Searches for a linearization by backtracking (Wing and Gong, *Testing and Verifying Concurrent Objects*), visiting
 * each pair of placed operations and state only once (Lowe, *Testing for Linearizability*). It is iterative, so a
 * history may have any length.
 *
 * Two reductions prune the search without losing an order. A read-only operation whose answer matches is placed
 * immediately. Of the other candidates, only a *stubborn set* is tried (Valmari, *Stubborn Sets for Reduced State Space
 * Generation*), so operations on different keys are never tried in both orders, and dead ends show early.
 */
import type { OperationResult } from '#protocols/log-service/operation.ts';
import type { Call } from './history.ts';
import { Lookahead } from './lookahead.ts';
import { matchesAnswer, type SequentialModel } from './model.ts';
import { PendingCalls } from './pending.ts';
import { searchPriorities } from './rank.ts';
import { spoilersIn } from './seen.ts';
import { VisitedKeys } from './visited-keys.ts';

export interface DeadEnd {
  readonly order: readonly number[];
  /** The answered operation that is due next but does not match the model. */
  readonly blocked: number;
  readonly answer: OperationResult;
}

export type OrderSearchResult =
  | { readonly type: 'order'; readonly order: readonly number[] }
  | { readonly type: 'none'; readonly longest: readonly DeadEnd[] }
  | { readonly type: 'gave-up'; readonly limit: SearchLimit };

export type SearchLimit = 'states' | 'memory' | 'time';

export interface OrderSearchLimits {
  /** The maximum number of states to visit. The total work is also limited, to EFFORT_PER_STATE times this number. */
  readonly states: number;
  /** The most memory for visited states. */
  readonly bytes: number;
  /** Polled periodically; returns true after the deadline. */
  readonly late: () => boolean;
}

const LONGEST_COUNT = 3;
/**
 * The average work allowed per state, counting 1 per candidate examined and PERFORM_EFFORT per operation performed. It
 * bounds highly concurrent histories, which have few but expensive states.
 */
const EFFORT_PER_STATE = 200;
const PERFORM_EFFORT = 10;
/** The amount of work after which the search yields. */
const YIELD_EFFORT = 10_000;

interface SearchFrame<State> {
  /** The operation placed at this level; -1 at the root. */
  readonly placed: number;
  readonly path: Path;
  readonly highest: number;
  /** The options that are still to try, the next one last. A frame keeps no other state, so that a long path stays small. */
  options: Option<State>[];
}

interface Option<State> {
  readonly index: number;
  readonly state: State;
}

/** The operations placed so far, last first. Paths share their tails, so that noting a dead end copies nothing. */
type Path = { readonly index: number; readonly before: Path } | null;

interface Blocked {
  readonly path: Path;
  readonly length: number;
  readonly blocked: number;
}

/**
 * @param calls in invocation order, without those that can be dropped
 * @param slots a hint: the log slot of each operation, `Infinity` if unknown
 */
export class OrderSearch<State> {
  states = 0;
  readonly #model: SequentialModel<State>;
  readonly #calls: readonly Call[];
  readonly #pending: PendingCalls;
  readonly #lookahead: Lookahead<State> | undefined;
  readonly #ranks: readonly number[];
  readonly #kinds: readonly (string | null)[];
  readonly #spoilers: readonly boolean[];
  readonly #tried = new VisitedKeys();
  #longest: Blocked[] = [];
  #effort = 0;

  constructor(model: SequentialModel<State>, calls: readonly Call[], slots: readonly number[] = []) {
    this.#model = model;
    this.#calls = calls;
    this.#pending = new PendingCalls(model, calls);
    this.#lookahead = model.values && new Lookahead(model.values, calls);
    this.#spoilers = model.grows ? [] : spoilersIn(calls);
    const ranks = slots.some((slot) => slot < Infinity) ? slots : searchPriorities(calls);
    this.#ranks = ranks.map((rank, index) => (this.#spoilers[index] ? Infinity : rank));
    this.#kinds = calls.map((call, index) => {
      if (this.#spoilers[index] && call.operation.type === 'put') return 'spoiler';
      return call.result === null ? model.kindOf(call) : null;
    });
  }

  get bytes(): number {
    return this.#tried.bytes;
  }

  /**
   * Runs the search, yielding periodically.
   * @param hopeless a violation is already certain, so only look for long orders that explain it
   */
  *run(limits: OrderSearchLimits, hopeless = false): Generator<void, OrderSearchResult> {
    let yielded = 0;
    let late = false;
    const stack: SearchFrame<State>[] = [this.#enter([], -1, this.#model.initial)];
    for (let frame = stack.at(-1); frame !== undefined; frame = stack.at(-1)) {
      if (this.#pending.done) return { type: 'order', order: orderOf(frame.path) };
      const option = frame.options.pop();
      if (option === undefined) {
        stack.pop();
        if (frame.placed < 0) continue;
        this.#pending.unplace(frame.placed);
        this.#lookahead?.unplace(frame.placed);
        continue;
      }
      const limit = late ? 'time' : this.#limitReached(limits);
      if (limit !== null && !hopeless) return { type: 'gave-up', limit };
      // The violation is already certain, so search past the limit until there is a dead end that explains it.
      if (limit !== null && this.#longest.length > 0) break;
      this.#pending.place(option.index);
      this.#lookahead?.place(option.index);
      stack.push(this.#enter(stack, option.index, option.state));
      if (this.#effort < yielded + YIELD_EFFORT) continue;
      yielded = this.#effort;
      yield;
      late = limits.late();
    }
    for (const { placed } of stack.toReversed()) if (placed >= 0) this.#pending.unplace(placed);
    return { type: 'none', longest: this.#longest.map((blocked) => this.#complete(blocked)) };
  }

  #limitReached({ states, bytes }: OrderSearchLimits): SearchLimit | null {
    if (this.states >= states || this.#effort >= states * EFFORT_PER_STATE) return 'states';
    return this.bytes >= bytes ? 'memory' : null;
  }

  #enter(stack: readonly SearchFrame<State>[], placed: number, state: State): SearchFrame<State> {
    this.states++;
    const highest = Math.max(placed, stack.at(-1)?.highest ?? -1);
    const path = placed < 0 ? null : { index: placed, before: stack.at(-1)!.path };
    const frame: SearchFrame<State> = { placed, path, highest, options: [] };
    if (this.#pending.done) return frame;
    const stranded = this.#lookahead?.strandedRead(state, placed) ?? null;
    const { options, blocked } = stranded === null ? this.#optionsIn(state) : { options: [], blocked: stranded };
    if (blocked !== null) this.#note({ path, length: stack.length, blocked });
    if (options.length > 1) {
      const name = `${this.#pending.placedKey(highest)} ${this.#model.keyOf(state)}`;
      if (!this.#tried.add(name)) return frame;
    }
    frame.options = options.toReversed();
    return frame;
  }

  #optionsIn(state: State): { options: readonly Option<State>[]; blocked: number | null } {
    const { candidates, reading } = this.#pending.candidates();
    this.#effort += candidates.length;
    for (const index of reading)
      if (this.#perform(state, index) !== null) return { options: [{ index, state }], blocked: null };
    let fewest: readonly Option<State>[] | null = null;
    for (const set of this.#pending.stubbornSets(candidates)) {
      const options = this.#fitting(state, set);
      if (options.length === 0) return { options, blocked: this.#pending.firstReturned(set) };
      if (fewest === null || options.length < fewest.length) fewest = options;
      if (options.length === 1) break;
    }
    const options = [...fewest!].sort((a, b) => this.#ranks[a.index]! - this.#ranks[b.index]!);
    return { options, blocked: null };
  }

  /**
   * Returns the operations in `set` whose recorded answers match the model in this state. Of several interchangeable
   * unanswered operations, only one is returned.
   */
  #fitting(state: State, set: readonly number[]): Option<State>[] {
    const options: Option<State>[] = [];
    const kinds = new Set<string>();
    // A write whose value is never read is tried only if the set has a failed compare-and-swap, since such a write can
    // explain the failure.
    const needsSpoiler = set.some((index) => this.#calls[index]!.result?.type === 'not-swapped');
    for (const index of set) {
      if (this.#spoilers[index] && !needsSpoiler) continue;
      const kind = this.#kinds[index]!;
      if (kind !== null) {
        if (kinds.has(kind)) continue;
        kinds.add(kind);
      }
      const after = this.#perform(state, index);
      if (after !== null && (kind === null || after !== state)) options.push({ index, state: after });
    }
    return options;
  }

  /** Returns the state after an operation, or null if the model's answer differs. */
  #perform(state: State, index: number): State | null {
    this.#effort += PERFORM_EFFORT;
    if (this.#pending.awaitedBy(index) !== undefined) return null;
    const call = this.#calls[index]!;
    const { state: after, result } = this.#model.perform(state, call);
    return matchesAnswer(result, call.result) ? after : null;
  }

  #note(end: Blocked): void {
    const { length, blocked } = end;
    const best = this.#longest[0]?.length ?? -1;
    if (length < best) return;
    if (
      length === best &&
      (this.#longest.length === LONGEST_COUNT || this.#longest.some((one) => one.blocked === blocked))
    )
      return;
    this.#longest = length > best ? [end] : [...this.#longest, end];
  }

  /**
   * Extends a dead-end order with the other operations that still fit. The search leaves them out, because it
   * backtracks as soon as one operation is blocked.
   */
  #complete({ path, blocked }: Blocked): DeadEnd {
    const order: number[] = [];
    let state = this.#model.initial;
    const place = (index: number, after: State): void => {
      this.#pending.place(index);
      order.push(index);
      state = after;
    };
    for (const index of orderOf(path)) place(index, this.#perform(state, index)!);
    for (let more = true; more;) {
      more = false;
      for (const index of this.#pending.candidates().candidates) {
        const after = this.#kinds[index] === null ? this.#perform(state, index) : null;
        if (after === null) continue;
        place(index, after);
        more = true;
        break;
      }
    }
    const { result: answer } = this.#model.perform(state, this.#calls[blocked]!);
    for (const index of order.toReversed()) this.#pending.unplace(index);
    return { order, blocked, answer };
  }
}

function orderOf(path: Path): number[] {
  const order: number[] = [];
  for (let step = path; step !== null; step = step.before) order.push(step.index);
  return order.reverse();
}
