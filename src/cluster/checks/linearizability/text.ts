import { checkOperation, checkText, type OperationRules } from '#protocols/log-service/check.ts';
import type { ObservedResult, ObservedOperation } from '#protocols/log-service/operation.ts';
import { parseValue } from '#protocols/log-service/text.ts';
import { ProtocolError } from '#protocols/kit/protocol.ts';
import { LongNumber } from './decimal.ts';

/** In UTF-16 code units. */
const KEY_LENGTH_MAX = 256;
const VALUE_LENGTH_MAX = 4096;

/**
 * Lenient parsing for histories from any service: keys may contain white space, values may be empty, and both may be
 * numbers.
 */
export const historyReading: OperationRules = {
  quotes: true,
  nothing: null,
  key: (field, given) => checkText(field, textOf(given), KEY_LENGTH_MAX),
  value: (field, given) => {
    if (given !== null) return checkText(field, textOf(given), VALUE_LENGTH_MAX, 0);
    throw new ProtocolError(
      field,
      'must be a value, and nothing means no value. For the word itself, write "nothing" in quotation marks',
    );
  },
};

/**
 * Converts numbers and booleans to strings, so that `1` equals `"1"`, and normalizes strings to NFC. Other values pass
 * through.
 */
export function textOf(given: unknown): unknown {
  if (given instanceof LongNumber) return given.text;
  if (typeof given === 'number' || typeof given === 'boolean') return String(given);
  return typeof given === 'string' ? given.normalize('NFC') : given;
}

/** Validates an operation of a history. An `append` has the fields of a `put`. @throws ProtocolError */
export function parseOperation(field: string, given: unknown): ObservedOperation {
  let put = given;
  if (typeof given === 'string') put = given.replace(/^\s*append(\s+[^\s=:]+?)\s*\+?=/, 'put$1 =');
  else if ((given as { type?: unknown } | null)?.type === 'append') put = { ...(given as object), type: 'put' };
  const operation = checkOperation(put, field, historyReading);
  return put !== given && operation.type === 'put' ? { ...operation, type: 'append' } : operation;
}

export const resultForms =
  '#ID to begin · a value, or nothing, to get · swapped, not swapped, or not swapped: it was VALUE to cas · done to others · ' +
  'refused: WHY · did not happen';

/**
 * Parses an answer to `operation` without validating it: the inverse of `describeResult`. Returns null if the text is
 * no answer.
 */
export function parseAnswer(operation: ObservedOperation, text: string): ObservedResult | null {
  const given = text.trim();
  const refused = /^refused: ?(.*)$/s.exec(given);
  if (refused !== null) return { type: 'refused', why: refused[1]! };
  const undone = /^did not happen(?:: ?(.*))?$/s.exec(given);
  if (undone !== null) return { type: 'did-not-happen', why: undone[1] ?? '' };
  switch (operation.type) {
    case 'begin': {
      const id = /^#?(\d+)$/.exec(given)?.[1];
      return id === undefined ? null : { type: 'begun', transaction: Number(id) };
    }
    case 'get':
      return given === '' ? null : { type: 'value', value: parseValue(given) };
    case 'cas': {
      if (given === 'swapped') return { type: 'swapped', swapped: true, value: operation.expected };
      if (given === 'not swapped') return { type: 'not-swapped' };
      const was = /^not swapped: ?it was (.+)$/s.exec(given)?.[1];
      return was === undefined ? null : { type: 'swapped', swapped: false, value: parseValue(was) };
    }
    default:
      return given === 'done' ? { type: 'done' } : null;
  }
}
