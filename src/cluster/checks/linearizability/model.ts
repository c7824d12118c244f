/**
 * The interface of sequential models, against which the search tests orders. A model also reports which objects each
 * operation touches, so that the search can skip equivalent orders.
 */
import type { ObservedResult, OperationResult } from '#protocols/log-service/operation.ts';
import type { Call } from './history.ts';

/** Object names: `reads` determine an operation's answer, and `writes` may be changed by it. */
export interface AccessedObjects {
  readonly reads: readonly string[];
  readonly writes: readonly string[];
}

export interface OperationOutcome<State> {
  /** The same object if the operation changes nothing. */
  readonly state: State;
  readonly result: OperationResult;
}

/** A sequential model of a service, specialized to one history. States are immutable. */
export interface SequentialModel<State> {
  readonly initial: State;
  perform(state: State, call: Call): OperationOutcome<State>;
  /** Two states must have different keys if an operation of the history could distinguish them. */
  keyOf(state: State): string;
  /** Two operations commute if neither writes an object that the other reads or writes. */
  touched(call: Call): AccessedObjects;
  /**
   * Returns a string that is equal for unanswered operations that are interchangeable in the search. Returns null if
   * the search can leave the operation out of every order.
   */
  kindOf(call: Call): string | null;
  /** Whether a key can hold a value that no single operation wrote, so reads cannot be matched with writes. */
  readonly grows?: true;
  /** Lets the search look ahead. Plain registers omit it, because their search seldom backtracks far. */
  readonly values?: ModelValues<State>;
}

export interface ModelValues<State> {
  held(state: State, key: string): string | null;
  /** Whether a key that holds `held` can be read as `read` without being overwritten first. */
  leadsTo(held: string | null, read: string | null): boolean;
}

/** Returns the value that the operation found in its key, or `undefined` if its answer does not say. */
export function observedValue({ result }: Call): string | null | undefined {
  return result !== null && 'value' in result ? result.value : undefined;
}

/** Whether the recorded answer matches the model's. The reason text of a refusal is not compared. */
export function matchesAnswer(result: OperationResult, given: ObservedResult | null): boolean {
  if (given === null) return true;
  if (given.type === 'not-swapped') return result.type === 'swapped' && !result.swapped;
  switch (result.type) {
    case 'begun':
      return given.type === 'begun' && given.transaction === result.transaction;
    case 'value':
      return given.type === 'value' && given.value === result.value;
    case 'swapped':
      return given.type === 'swapped' && given.swapped === result.swapped && given.value === result.value;
    default:
      return given.type === result.type;
  }
}

export function changesNothing({ operation, result }: Call): boolean {
  return operation.type === 'get' || result?.type === 'refused' || failedToSwap(result);
}

export function failedToSwap(result: ObservedResult | null): boolean {
  return result?.type === 'not-swapped' || (result?.type === 'swapped' && !result.swapped);
}

/**
 * Whether the answer says only that the operation had no effect, so the search can omit it. A refusal within a
 * transaction does not qualify, because it reveals the transaction's state.
 */
export function tookNoEffect({ operation, result }: Call): boolean {
  if (result?.type === 'did-not-happen') return true;
  return result?.type === 'refused' && 'key' in operation && operation.type !== 'write';
}
