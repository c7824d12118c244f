import type { Call } from './history.ts';

/** Returns a map key for a key-value pair. Assumes that keys contain no white space. */
export function valueName(key: string, value: string | null): string {
  return value === null ? key : `${key} ${value}`;
}

/**
 * Returns, by `valueName`, the sorted return positions of the operations that read or expected the value.
 * @param blindly whether a failed swap that reports no value counts as reading every value
 */
export function sightings(calls: readonly Call[], blindly = true): Map<string, number[]> {
  const seen = new Map<string, number[]>();
  const note = (key: string, value: string | null, at: number): void => {
    const name = valueName(key, value);
    const places = seen.get(name);
    if (places === undefined) seen.set(name, [at]);
    else places.push(at);
  };
  for (const { operation, result, returned } of calls) {
    if (operation.type === 'cas') note(operation.key, operation.expected, returned);
    if ((operation.type === 'get' || operation.type === 'cas') && result !== null && 'value' in result) {
      note(operation.key, result.value, returned);
    }
  }
  // A failed swap that reports no value may have failed because of any value.
  const blind = new Map<string, number>();
  for (const { operation, result, returned } of calls) {
    if (blindly && operation.type === 'cas' && result?.type === 'not-swapped') blind.set(operation.key, returned);
  }
  for (const { operation } of blind.size === 0 ? [] : calls) {
    const place = 'value' in operation ? blind.get(operation.key) : undefined;
    if ('value' in operation && place !== undefined) note(operation.key, operation.value, place);
  }
  for (const places of seen.values()) places.sort((a, b) => a - b);
  return seen;
}

/**
 * Returns, for each operation, whether it is an unanswered register write whose value no operation read or expected.
 * The search needs such a write only to explain why a compare-and-swap directly after it failed.
 */
export function spoilersIn(calls: readonly Call[]): boolean[] {
  const keys = new Set(
    calls.map(({ operation }) => ('key' in operation && operation.type !== 'write' ? operation.key : null)),
  );
  if (keys.size > 1 || keys.has(null)) return calls.map(() => false);
  const seen = sightings(calls, false);
  return calls.map(
    ({ operation, result }) =>
      result === null && 'value' in operation && !seen.has(valueName(operation.key, operation.value)),
  );
}
