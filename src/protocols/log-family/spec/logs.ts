import { read, type BitField } from '#protocols/kit/spec/layout.ts';
import type { PackedState } from '#protocols/kit/spec/specification.ts';

/** One field per log index: 0 if there is no entry, otherwise a number that encodes its term or epoch and its value. */
export type LogFields = readonly BitField[];

/** The base in which an action's type and its three arguments are packed into one number. */
export const ACTION_BASE = 32;

export function action(type: number, server = 0, round = 0, argument = 0): number {
  return ((argument * ACTION_BASE + round) * ACTION_BASE + server) * ACTION_BASE + type;
}

/** The inverse of `action`. */
export function partsOfAction(packed: number): [type: number, server: number, round: number, argument: number] {
  const from = (place: number): number => Math.floor(packed / ACTION_BASE ** place);
  return [from(0) % ACTION_BASE, from(1) % ACTION_BASE, from(2) % ACTION_BASE, from(3)];
}

export function lengthOf(state: PackedState, log: LogFields): number {
  let length = 0;
  while (length < log.length && read(state, log[length]!) !== 0) length++;
  return length;
}

/** Returns the term or epoch of a packed entry, or 0 if there is no entry. */
export function roundOf({ values }: { readonly values: number }, entry: number): number {
  return entry === 0 ? 0 : Math.floor((entry - 1) / values) + 1;
}

export function samePrefix(state: PackedState, one: LogFields, other: LogFields, length: number): boolean {
  for (let index = 0; index < length; index++)
    if (read(state, one[index]!) !== read(state, other[index]!)) return false;
  return true;
}

/** Whether every leader's log starts with the entries committed before. All lists are indexed by term or epoch. */
export function leadersComplete(
  state: PackedState,
  leader: readonly BitField[],
  logs: readonly LogFields[],
  committed: Int32Array,
): boolean {
  for (let at = 0; at < logs.length; at++)
    for (let later = at + 1; later < logs.length; later++)
      if (read(state, leader[later]!) !== 0 && !samePrefix(state, logs[at]!, logs[later]!, committed[at]!))
        return false;
  return true;
}

/** Whether the committed parts of all leaders' logs agree. Both lists are indexed by term or epoch. */
export function commitsAgree(state: PackedState, logs: readonly LogFields[], committed: Int32Array): boolean {
  for (let at = 0; at < logs.length; at++)
    for (let later = at + 1; later < logs.length; later++)
      if (!samePrefix(state, logs[at]!, logs[later]!, Math.min(committed[at]!, committed[later]!))) return false;
  return true;
}

export function nameEntry(scope: { readonly values: number }, entry: number): string {
  return `(${roundOf(scope, entry)}, v${((entry - 1) % scope.values) + 1})`;
}

export function formatLog(scope: { readonly values: number }, state: PackedState, log: LogFields): string {
  const entries = log.slice(0, lengthOf(state, log)).map((field) => nameEntry(scope, read(state, field)));
  return entries.join(' ') || 'empty';
}

export function formatTable(
  state: PackedState,
  table: readonly (readonly BitField[])[],
  format: (value: number, server: number, round: number) => string,
): string[] {
  return table.flatMap((row, at) =>
    row.flatMap((field, server) => (read(state, field) === 0 ? [] : [format(read(state, field), server, at + 1)])),
  );
}
