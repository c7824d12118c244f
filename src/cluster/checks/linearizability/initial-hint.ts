/** A history does not say what its keys held at the start, and a wrong assumption looks like a violation. */
import { groupBy } from '#util/group-by.ts';
import { checkHistorySteps, type HistoryCheckOptions } from './check.ts';
import type { Call, ClientHistory } from './history.ts';
import { withInitial } from './initial.ts';

/** Each trial is a whole search. */
const TRIALS_MAX = 3;
const KEYS_SHOWN = 3;

/**
 * For a history with a violation, returns a warning if other initial values may explain it. Yields periodically.
 * @param history without initial values
 * @param assumed the initial value with which it has the violation
 * @param advise says how the user sets an initial value
 */
export function* initialHints(
  history: ClientHistory,
  assumed: string | null,
  options: HistoryCheckOptions,
  advise: (value: string) => string,
): Generator<void, string[]> {
  const firsts = firstValues(history.calls);
  const values = [...new Set(firsts.values())].filter((value) => value !== assumed);
  let undecided: string | undefined;
  for (const value of values.slice(0, TRIALS_MAX)) {
    const { type } = yield* checkHistorySteps(withInitial(history, value), options);
    const condition = `if every key starts with ${value === '' ? '""' : value}, the value that was first read`;
    if (type === 'linearizable') return [`The history is linearizable ${condition}. If so, ${advise(value)}`];
    if (type === 'unknown')
      undecided ??= `The search reached its limit without finding a violation ${condition}. If so, ${advise(value)}`;
  }
  if (undecided !== undefined) return [undecided];
  if (firsts.size === 0) return [];
  if ((yield* checkHistorySteps(withInitial(history, firsts), options)).type !== 'linearizable') return [];
  const shown = [...firsts].slice(0, KEYS_SHOWN).map(([key, value]) => `${key} = ${value}`);
  return [
    `The history is linearizable if each key starts with the value that was first read: ${shown.join(', ')}${firsts.size > KEYS_SHOWN ? ', …' : ''}. ` +
      'An initial value holds for all keys, so add these writes to the start of the history',
  ];
}

/** By key, the first value that was read. One that no concurrent write explains is preferred. */
function firstValues(calls: readonly Call[]): Map<string, string> {
  const firsts = new Map<string, string>();
  for (const [key, own] of groupBy(calls, ({ operation }) => ('key' in operation ? operation.key : ''))) {
    const writtenAt = new Map<string, number>();
    let overwrittenAt = Infinity;
    for (const { operation, result, invoked, returned } of own) {
      const hasWritten = result?.type === 'done' || (result?.type === 'swapped' && result.swapped);
      if (!('value' in operation) || (result !== null && !hasWritten)) continue;
      if (operation.type === 'put') overwrittenAt = Math.min(overwrittenAt, returned);
      writtenAt.set(operation.value, Math.min(invoked, writtenAt.get(operation.value) ?? Infinity));
    }
    const seen = own
      .filter(({ invoked }) => invoked <= overwrittenAt)
      .flatMap(({ result, returned }) =>
        result !== null && 'value' in result ? { value: result.value, returned } : [],
      )
      .sort((a, b) => a.returned - b.returned);
    const first = seen.find(({ value, returned }) => value === null || returned < (writtenAt.get(value) ?? Infinity));
    const value = (first ?? seen[0])?.value ?? null;
    if (value !== null) firsts.set(key, value);
  }
  return firsts;
}
