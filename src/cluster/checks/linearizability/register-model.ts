import type { Call } from './history.ts';
import { failedToSwap, type SequentialModel, type OperationOutcome, type AccessedObjects } from './model.ts';
import { sightings, valueName } from './seen.ts';

type RegisterValues = ReadonlyMap<string, string>;

/** @param calls only `get`, `put` and `cas` operations */
export function registerModel(calls: readonly Call[]): SequentialModel<RegisterValues> {
  const seen = sightings(calls);
  return {
    initial: new Map(),
    perform,
    keyOf: (values) => JSON.stringify([...values].sort(([a], [b]) => (a < b ? -1 : 1))),
    touched,
    kindOf({ operation }) {
      if (!('value' in operation) || !seen.has(valueName(operation.key, operation.value))) return null;
      return JSON.stringify(operation);
    },
  };
}

function perform(values: RegisterValues, { operation }: Call): OperationOutcome<RegisterValues> {
  switch (operation.type) {
    case 'get':
      return { state: values, result: { type: 'value', value: values.get(operation.key) ?? null } };
    case 'put':
      return { state: new Map(values).set(operation.key, operation.value), result: { type: 'done' } };
    case 'cas': {
      const value = values.get(operation.key) ?? null;
      const swapped = value === operation.expected;
      const state = swapped ? new Map(values).set(operation.key, operation.value) : values;
      return { state, result: { type: 'swapped', swapped, value } };
    }
    default:
      throw new RangeError(`a register has no ${operation.type}`);
  }
}

function touched({ operation, result }: Call): AccessedObjects {
  const keys = 'key' in operation ? [`key ${operation.key}`] : [];
  const reads = operation.type === 'get' || failedToSwap(result);
  return reads ? { reads: keys, writes: [] } : { reads: [], writes: keys };
}
