/**
 * Finds the reply that ends the linearizable part of a history. The search's dead end need not be that one: it may be a
 * correct operation that a later reply has made impossible to place.
 */
import { clashOf } from './clash.ts';
import {
  checkHistorySteps,
  isHopeless,
  modelOf,
  partsOf,
  STATES_DEFAULT,
  type HistoryCheckOptions,
  type LinearizabilityFailure,
  type LinearizabilityVerdict,
} from './check.ts';
import type { Call, ClientHistory } from './history.ts';
import { backdated } from './local-reads.ts';
import { tookNoEffect } from './model.ts';
import { splitIntoParts } from './parts.ts';

/** The verdict is known already, so each further search may take only so many states more than the default. */
const STATES_PER_CALL = 10;
/** So many searches follow the dead ends, which are mostly right. Then the range is halved. */
const GUESSES_MAX = 6;

/** Like `checkHistorySteps`, but a violation names the first wrong reply. */
export function* explainHistorySteps(
  history: ClientHistory,
  options: HistoryCheckOptions = {},
): Generator<void, LinearizabilityVerdict> {
  const verdict = yield* checkHistorySteps(history, options);
  if (verdict.type !== 'violation') return verdict;
  return { ...verdict, failure: yield* blameSteps(history, verdict.failure, options) };
}

/** Returns the failure with the first wrong reply as its only dead end, or else with the search's, marked as a guess. */
export function* blameSteps(
  history: ClientHistory,
  failure: LinearizabilityFailure,
  given: HistoryCheckOptions = {},
): Generator<void, LinearizabilityFailure> {
  const { calls } = history;
  const options = {
    ...given,
    model: given.model ?? history.model,
    statesMax: Math.min(given.statesMax ?? Infinity, STATES_DEFAULT + STATES_PER_CALL * calls.length),
    hasAppends: calls.some(({ operation }) => operation.type === 'append'),
  };
  const all = [...calls.keys()];
  // Another key may be too hard to search, although this one is not.
  const [listed, objects] = [new Set(failure.calls), new Set(failure.objects)];
  const own = all.filter((index) => {
    const { operation } = calls[index]!;
    return (
      listed.has(index) || ('key' in operation && operation.type !== 'write' && objects.has(`key ${operation.key}`))
    );
  });
  let found = yield* firstWrongReply(history, all, own, failure, options);
  if (found === null && own.length < all.length) found = yield* firstWrongReply(history, own, own, failure, options);
  if (found === null) {
    const guess = failure.longest[0]!;
    const clash = yield* clashOf(new Map(calls.entries()), guess.blocked, failure, options);
    const concerned = [...new Set([...failure.calls, ...clash])].sort((a, b) => calls[a]!.invoked - calls[b]!.invoked);
    return { ...failure, calls: concerned, longest: [{ ...guess, isGuess: true }], clash };
  }

  const { blocked, before } = found;
  const possible = [...before.keys()].filter((index) => !tookNoEffect(before.get(index)!));
  const seen = calls.map((call, index) => before.get(index) ?? call);
  const model = modelOf(
    possible.map((index) => seen[index]!),
    options,
  );
  const part = splitIntoParts(model, seen, possible).find((one) => one.calls.includes(blocked))!;
  const inPart = new Set(part.calls);
  const whole = found.order.filter((index) => inPart.has(index));
  // Earlier replies may show that the operation took effect. It then stands in the order, with another answer.
  const order = whole.includes(blocked) ? whole.slice(0, whole.indexOf(blocked)) : whole;
  const state = order.reduce((now, index) => model.perform(now, seen[index]!).state, model.initial);
  const { result: answer } = model.perform(state, calls[blocked]!);
  const clash = yield* clashOf(new Map(before).set(blocked, calls[blocked]!), blocked, part, options);
  const parts = listed.has(blocked) ? [failure] : partsOf(calls, options).parts;
  const later = parts.filter((one) => one.calls.some((index) => inPart.has(index)));
  const concerned = new Set([...later.flatMap((one) => one.calls), ...order, ...clash, blocked]);
  return {
    objects: [...new Set([...later, part].flatMap((one) => one.objects))],
    calls: [...concerned].sort((a, b) => calls[a]!.invoked - calls[b]!.invoked || a - b),
    longest: [{ order, blocked, answer }],
    clash,
  };
}

interface WrongReply {
  readonly blocked: number;
  /** The operations as they stood just before its reply, by index. */
  readonly before: ReadonlyMap<number, Call>;
  /** Explains the replies before it. */
  readonly order: readonly number[];
}

/**
 * @param among the operations to consider, which include the suspects
 * @param suspects the operations on the objects of the failure
 * @returns null if a search reached a limit
 */
function* firstWrongReply(
  { calls, slots, model }: ClientHistory,
  among: readonly number[],
  suspects: readonly number[],
  failure: LinearizabilityFailure,
  options: HistoryCheckOptions,
): Generator<void, WrongReply | null> {
  const replies = among.filter((index) => calls[index]!.result !== null);
  replies.sort((a, b) => calls[a]!.returned - calls[b]!.returned);
  const place = new Int32Array(calls.length);
  for (const [at, index] of replies.entries()) place[index] = at;
  const begunBy = (reply: number) => among.filter((index) => calls[index]!.invoked <= calls[reply]!.returned);
  const after = (count: number, index: number): Call =>
    place[index]! < count ? calls[index]! : { ...calls[index]!, result: null, returned: Infinity };

  // The first `good` replies are linearizable, and the first `bad` are not.
  let [good, bad, order] = [0, replies.length, [] as readonly number[]];
  let guess = place[failure.longest[0]!.blocked]!;
  // A search that only had to explain a contradiction may have stopped far from it. The fast test finds it again.
  const contradicts = (count: number): boolean => {
    const end = calls[replies[count - 1]!]!.returned;
    const begun = suspects.filter((index) => calls[index]!.invoked <= end).map((index) => after(count, index));
    return isHopeless(backdated(begun).filter((call) => !tookNoEffect(call)));
  };
  if (!options.hasAppends && !contradicts(guess + 1) && contradicts(bad)) {
    for (let low = guess + 1; bad - low > 1; yield) {
      const middle = (low + bad) >> 1;
      if (contradicts(middle)) bad = middle;
      else low = middle;
    }
    guess = bad - 1;
  }
  for (let [tries, stride] = [0, 1]; bad - good > 1; tries++) {
    const count = tries < GUESSES_MAX ? Math.max(good + 1, Math.min(guess, bad - 1)) : (good + bad) >> 1;
    const indices = begunBy(replies[count - 1]!);
    const prefix = {
      model,
      calls: indices.map((index) => after(count, index)),
      ...(slots && { slots: indices.map((index) => slots[index]!) }),
    };
    const verdict = yield* checkHistorySteps(prefix, options);
    if (verdict.type === 'unknown') return null;
    if (verdict.type === 'linearizable') {
      [good, order, guess] = [count, verdict.order.map((at) => indices[at]!), count + stride];
      stride *= 4;
    } else [bad, guess] = [count, place[indices[verdict.failure.longest[0]!.blocked]!]!];
  }
  const blocked = replies[good]!;
  return { blocked, order, before: new Map(begunBy(blocked).map((index) => [index, after(good, index)])) };
}
