/**
 * The operations and results of the replicated database, shared by all log protocols and the history checks. The
 * database combines a transaction service (`begin`, `write`, `commit`, `abort`) with a key-value register (`get`,
 * `put`, `cas`) over the same table.
 */

/** Longest key and value, in UTF-16 code units. A key has no white space; neither is empty. */
export const KEY_LENGTH_MAX = 64;
export const VALUE_LENGTH_MAX = 256;

export type Operation =
  /** Begins a transaction. The result is its unique ID. */
  | { readonly type: 'begin' }
  /** Adds a write to one of the client's open transactions. It is invisible until the commit. */
  | { readonly type: 'write'; readonly transaction: number; readonly key: string; readonly value: string }
  /** Makes all writes of a transaction visible at once. */
  | { readonly type: 'commit'; readonly transaction: number }
  | { readonly type: 'abort'; readonly transaction: number }
  | { readonly type: 'get'; readonly key: string }
  | { readonly type: 'put'; readonly key: string; readonly value: string }
  /** Puts `value` if the key has the value `expected` (`null`: if it has none). */
  | { readonly type: 'cas'; readonly key: string; readonly expected: string | null; readonly value: string };

/** An operation in a client history. Other services can also append text to a key's value. */
export type ObservedOperation = Operation | { readonly type: 'append'; readonly key: string; readonly value: string };

export const operationTypes = [
  'begin',
  'write',
  'commit',
  'abort',
  'get',
  'put',
  'cas',
] as const satisfies readonly Operation['type'][];

/** The ways to answer a `get`; see the protocol's config.ts. All other operations go through the log. */
export const readModes = ['log', 'quorum', 'lease', 'local'] as const;
export type ReadMode = (typeof readModes)[number];

/**
 * A client's n-th incarnation numbers its sessions from 1000 × n. Operations of earlier incarnations are never retried,
 * and their outcome stays unknown.
 */
export const SESSIONS_PER_INCARNATION = 1_000;
/** Within an incarnation, sessions from this number on are the user's. Earlier ones are the load's. */
export const USER_SESSION_FIRST = 500;

export function isUserSession(session: number): boolean {
  return session % SESSIONS_PER_INCARNATION >= USER_SESSION_FIRST;
}

export type OperationResult =
  /** The result of `begin`, with the new transaction's ID. */
  | { readonly type: 'begun'; readonly transaction: number }
  /** The result of `write`, `commit`, `abort` and `put`. */
  | { readonly type: 'done' }
  /** `get`: the value; `null` for a key that has none. */
  | { readonly type: 'value'; readonly value: string | null }
  /** `cas`: whether the swap happened, and the previous value. */
  | { readonly type: 'swapped'; readonly swapped: boolean; readonly value: string | null }
  /** The state machine refused the operation and changed nothing. `why` is a sentence. */
  | { readonly type: 'refused'; readonly why: string };

/**
 * A result in a client history. Other services can also report that an operation definitely had no effect, or that a
 * swap failed without giving the current value.
 */
export type ObservedResult =
  | OperationResult
  | { readonly type: 'not-swapped' }
  | { readonly type: 'did-not-happen'; readonly why: string };

/** Whether the `result` of a `return` event is an error of a user's program instead of an answer. */
export function didNotHappen(result: string): boolean {
  return result.startsWith('{"type":"did-not-happen"');
}

/** Matches a value that needs no quotes: one word other than `nothing`. */
const PLAIN = /^(?!nothing$)[\p{L}\p{N}._-]+$/u;

/**
 * Formats an operation, such as `write x = 3 in #7` or `cas x: 2 → 3`. Different operations give different texts: keys
 * have no white space, and values other than one plain word are quoted.
 */
export function describeOperation(operation: ObservedOperation): string {
  switch (operation.type) {
    case 'begin':
      return 'begin';
    case 'write':
      return `write ${describeOperands(operation)} in #${operation.transaction}`;
    case 'commit':
    case 'abort':
      return `${operation.type} #${operation.transaction}`;
    case 'get':
      return `get ${operation.key}`;
    case 'put':
      return `put ${describeOperands(operation)}`;
    case 'append':
      return `append ${operation.key} += ${describeValue(operation.value)}`;
    case 'cas':
      return `cas ${describeOperands(operation)}`;
  }
}

/** Formats what an operation writes, without its verb: `x = 3` or `x: 2 → 3`. */
export function describeOperands(operation: Extract<ObservedOperation, { type: 'write' | 'put' | 'cas' }>): string {
  const sign = operation.type === 'cas' ? `: ${describeValue(operation.expected)} →` : ' =';
  return `${operation.key}${sign} ${describeValue(operation.value)}`;
}

/** Formats a result, such as `#7`, `done`, `nothing` or `not swapped: it was 2`. */
export function describeResult(result: ObservedResult): string {
  switch (result.type) {
    case 'begun':
      return `#${result.transaction}`;
    case 'done':
      return 'done';
    case 'value':
      return describeValue(result.value);
    case 'swapped':
      return result.swapped ? 'swapped' : `not swapped: it was ${describeValue(result.value)}`;
    case 'refused':
      return `refused: ${result.why}`;
    case 'not-swapped':
      return 'not swapped';
    case 'did-not-happen':
      return result.why === '' ? 'did not happen' : `did not happen: ${result.why}`;
  }
}

function describeValue(value: string | null): string {
  if (value === null) return 'nothing';
  return PLAIN.test(value) ? value : JSON.stringify(value);
}
