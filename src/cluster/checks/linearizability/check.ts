import type { OperationResult } from '#protocols/log-service/operation.ts';
import { Refusal } from '#util/refusal.ts';
import { appendModel } from './append-model.ts';
import { databaseModel } from './database-model.ts';
import type { Call, ClientHistory, ModelName } from './history.ts';
import { backdated, goesBack } from './local-reads.ts';
import { logOrderSteps } from './log-order.ts';
import { tookNoEffect, type SequentialModel } from './model.ts';
import { mergeOrders, splitIntoParts, type HistoryPart } from './parts.ts';
import { registerModel } from './register-model.ts';
import { isContradictory } from './reigns.ts';
import { OrderSearch, type SearchLimit, type OrderSearchLimits } from './search.ts';
import { beat } from '#util/pulse.ts';

/** The display name of the linearizability check, which runs once on a finished run instead of at every step. */
export const LINEARIZABILITY = 'Linearizability';

export const STATES_DEFAULT = 200_000;
/**
 * The search's state limit (plus one per operation) when it only has to explain a violation that is already certain.
 */
const STATES_TO_EXPLAIN = 10_000;

/** A shorter history is searched even if its log has an order, since the search's order leaves out what is not needed. */
const LOG_ORDER_FROM = 1000;

/** So many operations at the start of a `clash` matter most. Texts and pictures show them. */
export const CLASH_SHOWN = 8;

/** A valid order of some operations, and the operation that cannot follow it. */
export interface PartialOrder {
  /** Indices into the history. */
  readonly order: readonly number[];
  readonly blocked: number;
  /** The answer that the model gives to `blocked` after `order`. */
  readonly answer: OperationResult;
  /** The search for the first wrong reply reached a limit, so `blocked` may fit into another order. */
  readonly isGuess?: true;
}

/** Explains why no valid order exists. Operations are indices into the history. */
export interface LinearizabilityFailure {
  /** The objects that the operations touch: `key x`, `#7`, `IDs`. */
  readonly objects: readonly string[];
  readonly calls: readonly number[];
  /**
   * The search's dead ends, whose blocked operations may be correct. `blameSteps` replaces them with one whose blocked
   * operation has the first wrong reply.
   */
  readonly longest: readonly PartialOrder[];
  /** Set by `blameSteps`: the few operations that this reply contradicts; empty if it is wrong by itself. */
  readonly clash?: readonly number[];
}

export type LinearizabilityVerdict =
  /** `order` omits operations that had no effect, and unanswered operations that are not needed. */
  | { readonly type: 'linearizable'; readonly order: readonly number[]; readonly states: number }
  | { readonly type: 'violation'; readonly failure: LinearizabilityFailure; readonly states: number }
  /**
   * The search reached a limit without a verdict. `calls`: the operations for which no order was found. `bytes`: the
   * peak memory used for visited states.
   */
  | {
      readonly type: 'unknown';
      readonly calls: readonly number[];
      readonly states: number;
      readonly limit: SearchLimit;
      readonly bytes: number;
    };

export interface HistoryCheckOptions {
  /** @default the history's model */
  readonly model?: ModelName;
  /**
   * The search gives up after this many states.
   * @default STATES_DEFAULT
   */
  readonly statesMax?: number;
  /** The search gives up when visited states use this much memory. @default no limit */
  readonly bytesMax?: number;
  /** Polled periodically; the search gives up when it returns true. @default no deadline */
  readonly late?: () => boolean;
  /** For a part of a history: whether the whole has appends, so that an empty value equals a missing one. */
  readonly hasAppends?: boolean;
}

export class ModelError extends Refusal {
  constructor(model: ModelName, { operation }: Call) {
    super(
      `the model ${model} has no operation ${operation.type}${operation.type === 'append' ? '. Use the model register' : ''}`,
    );
    this.name = 'ModelError';
  }
}

const operationsOf: { readonly [name in ModelName]: readonly Call['operation']['type'][] } = {
  database: ['begin', 'write', 'commit', 'abort', 'get', 'put', 'cas'],
  register: ['get', 'put', 'cas', 'append'],
  transactions: ['begin', 'write', 'commit', 'abort'],
};

/** @throws ModelError if the model does not support one of the operations. */
export function checkHistory(history: ClientHistory, options: HistoryCheckOptions = {}): LinearizabilityVerdict {
  return toEnd(checkHistorySteps(history, options));
}

/**
 * Returns only the type of the verdict, which is cheaper: the log's order is tried first, and a violation that is certain
 * is not explained.
 * @param statesMax the search's limit, which is raised by one state for each operation
 */
export function judgeHistory(history: ClientHistory, statesMax = STATES_DEFAULT): LinearizabilityVerdict['type'] {
  const { model, calls, slots = [] } = history;
  if (toEnd(logOrderSteps(history)) !== null) return 'linearizable';
  const hasAppends = calls.some(({ operation }) => operation.type === 'append');
  if (!hasAppends && isHopeless(backdated(calls).filter((call) => !tookNoEffect(call)))) return 'violation';
  return toEnd(searchSteps({ model, calls, slots }, { statesMax: statesMax + calls.length })).type;
}

/** Whether a fast test shows that no order exists. @param calls backdated, and only those that may have taken effect */
export function isHopeless(calls: readonly Call[]): boolean {
  return isContradictory(calls) || goesBack(calls);
}

/** Runs a search without its pauses. */
export function toEnd<Result>(steps: Generator<void, Result>): Result {
  for (;;) {
    beat();
    const { done, value } = steps.next();
    if (done === true) return value;
  }
}

/** Like `checkHistory`, but yields periodically so that the thread can handle messages. */
export function* checkHistorySteps(
  history: ClientHistory,
  options: HistoryCheckOptions = {},
): Generator<void, LinearizabilityVerdict> {
  const triesLog = history.calls.length >= LOG_ORDER_FROM && (options.model ?? history.model) === history.model;
  const order = triesLog ? yield* logOrderSteps(history) : null;
  return order === null ? yield* searchSteps(history, options) : { type: 'linearizable', order, states: order.length };
}

function* searchSteps(
  { calls: given, model: meant, slots }: ClientHistory,
  options: HistoryCheckOptions,
): Generator<void, LinearizabilityVerdict> {
  const calls = backdated(given);
  const { model: name = meant, statesMax = STATES_DEFAULT, bytesMax = Infinity, late = () => false } = options;
  const unknown = calls.find(({ operation }) => !operationsOf[name].includes(operation.type));
  if (unknown !== undefined) throw new ModelError(name, unknown);
  yield;
  const { model, parts } = partsOf(calls, { ...options, model: name });
  yield;
  return yield* checkAgainst(model, calls, parts, slots ?? [], { states: statesMax, bytes: bytesMax, late });
}

/** @param calls those that may have taken effect */
export function modelOf(calls: readonly Call[], { model, hasAppends }: HistoryCheckOptions): SequentialModel<unknown> {
  if (model !== 'register') return databaseModel(calls);
  return hasAppends ? appendModel(calls) : registerModel(calls);
}

/** Splits the operations that an order may need into independent parts. */
export function partsOf(calls: readonly Call[], options: HistoryCheckOptions) {
  const hasAppends = options.hasAppends ?? calls.some(({ operation }) => operation.type === 'append');
  const relevant = calls.filter((call) => !tookNoEffect(call));
  const model = modelOf(relevant, { ...options, hasAppends });
  const needed = calls.flatMap((call, index) => {
    return !tookNoEffect(call) && (call.result !== null || model.kindOf(call) !== null) ? [index] : [];
  });
  needed.sort((a, b) => calls[a]!.invoked - calls[b]!.invoked);
  return { model, parts: splitIntoParts(model, calls, needed) };
}

function* checkAgainst(
  model: SequentialModel<unknown>,
  calls: readonly Call[],
  parts: HistoryPart[],
  slots: readonly number[],
  limits: OrderSearchLimits,
): Generator<void, LinearizabilityVerdict> {
  const orders: (readonly number[])[] = [];
  let states = 0;
  let bytes = 0;
  let open: { readonly part: HistoryPart; readonly limit: SearchLimit } | null = null;
  // Check the smallest independent part of the history first, because a violation is easiest to find and to understand
  // there.
  parts.sort((a, b) => a.calls.length - b.calls.length);
  const hopeless = model.grows ? undefined : parts.find((part) => isHopeless(part.calls.map((index) => calls[index]!)));
  for (const part of hopeless === undefined ? parts : [hopeless]) {
    yield;
    const search = new OrderSearch(
      model,
      part.calls.map((index) => calls[index]!),
      part.calls.map((index) => slots[index] ?? Infinity),
    );
    const left = limits.states - states;
    const some = {
      ...limits,
      states: hopeless === undefined ? left : Math.min(left, STATES_TO_EXPLAIN + part.calls.length),
    };
    const found = yield* search.run(some, hopeless !== undefined);
    states += search.states;
    bytes = Math.max(bytes, search.bytes);
    yield;
    if (found.type === 'none') {
      const longest = found.longest.map(({ order, blocked, answer }) => {
        return { order: order.map((i) => part.calls[i]!), blocked: part.calls[blocked]!, answer };
      });
      return { type: 'violation', failure: { ...part, longest }, states };
    }
    if (found.type === 'order') orders.push(found.order.map((i) => part.calls[i]!));
    else open ??= { part, limit: found.limit };
  }
  if (open !== null) return { type: 'unknown', calls: open.part.calls, states, limit: open.limit, bytes };
  return { type: 'linearizable', order: mergeOrders(calls, orders), states };
}
