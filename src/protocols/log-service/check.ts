import { flagField, mismatch, objectField, show } from '../kit/fields.ts';
import { ProtocolError } from '../kit/protocol.ts';
import { KEY_LENGTH_MAX, VALUE_LENGTH_MAX, operationTypes } from './operation.ts';
import type { Operation, OperationResult } from './operation.ts';
import { operationForms, parseOperationText, type OperationSyntax } from './text.ts';

/** Matches half of a surrogate pair, which UTF-8 cannot encode, so it would not survive a message. */
const LONE_SURROGATE = /\p{Surrogate}/u;

/** The syntax and limits of operations. Both functions throw a ProtocolError that names the invalid field. */
export interface OperationRules extends OperationSyntax {
  readonly key: (field: string, given: unknown) => string;
  readonly value: (field: string, given: unknown) => string;
}

const databaseRules: OperationRules = {
  quotes: true,
  nothing: 'nothing',
  key: checkKey,
  value: (field, given) => checkText(field, given, VALUE_LENGTH_MAX),
};

/** The first engine that treats quotation marks as syntax rather than as part of a value. */
export const QUOTES_SINCE = 4;

export function operationRulesOf(engine: number): OperationRules {
  return engine < QUOTES_SINCE ? { ...databaseRules, quotes: false } : databaseRules;
}

/**
 * Validates an operation, given as an object or as text (text.ts).
 * @param field the operation's name in errors
 * @throws ProtocolError naming the invalid field
 */
export function checkOperation(
  given: unknown,
  field = 'operation',
  reading: OperationRules = databaseRules,
): Operation {
  if (typeof given === 'string') {
    const named = parseOperationText(given, reading);
    if (named === null) throw new ProtocolError(field, `${show(given)} is not an operation. Write ${operationForms}`);
    return checkOperation(named, field, reading);
  }
  const { type } = objectField(field, given, null);
  switch (type) {
    case 'begin':
      objectField(field, given, ['type']);
      return { type };
    case 'write': {
      const { transaction, key, value } = objectField(field, given, ['type', 'transaction', 'key', 'value']);
      return {
        type,
        transaction: checkId(field, transaction),
        key: reading.key(`${field}.key`, key),
        value: reading.value(`${field}.value`, value),
      };
    }
    case 'commit':
    case 'abort': {
      const { transaction } = objectField(field, given, ['type', 'transaction']);
      return { type, transaction: checkId(field, transaction) };
    }
    case 'get': {
      const { key } = objectField(field, given, ['type', 'key']);
      return { type, key: reading.key(`${field}.key`, key) };
    }
    case 'put': {
      const { key, value } = objectField(field, given, ['type', 'key', 'value']);
      return { type, key: reading.key(`${field}.key`, key), value: reading.value(`${field}.value`, value) };
    }
    case 'cas': {
      const { key, expected, value } = objectField(field, given, ['type', 'key', 'expected', 'value']);
      return {
        type,
        key: reading.key(`${field}.key`, key),
        expected: expected === null ? null : reading.value(`${field}.expected`, expected),
        value: reading.value(`${field}.value`, value),
      };
    }
    default:
      throw new ProtocolError(`${field}.type`, mismatch(`one of ${operationTypes.join(', ')}`, type));
  }
}

/** @throws ProtocolError naming the invalid field */
export function checkResult(
  given: unknown,
  field = 'result',
  reading: OperationRules = databaseRules,
): OperationResult {
  const { type } = objectField(field, given, null);
  switch (type) {
    case 'begun': {
      const { transaction } = objectField(field, given, ['type', 'transaction']);
      return { type, transaction: checkId(field, transaction) };
    }
    case 'done':
      objectField(field, given, ['type']);
      return { type };
    case 'value': {
      const { value } = objectField(field, given, ['type', 'value']);
      return { type, value: value === null ? null : reading.value(`${field}.value`, value) };
    }
    case 'swapped': {
      const { swapped, value } = objectField(field, given, ['type', 'swapped', 'value']);
      return {
        type,
        swapped: flagField(`${field}.swapped`, swapped),
        value: value === null ? null : reading.value(`${field}.value`, value),
      };
    }
    case 'refused': {
      const { why } = objectField(field, given, ['type', 'why']);
      return { type, why: checkText(`${field}.why`, why, 1000) };
    }
    default:
      throw new ProtocolError(`${field}.type`, mismatch('a kind of result', type));
  }
}

function checkId(field: string, given: unknown): number {
  if (Number.isSafeInteger(given) && (given as number) >= 1) return given as number;
  throw new ProtocolError(`${field}.transaction`, mismatch('the number of a transaction, from 1', given));
}

function checkKey(field: string, given: unknown): string {
  const key = checkText(field, given, KEY_LENGTH_MAX);
  if (/\s/u.test(key)) throw new ProtocolError(field, `must have no white space, unlike ${show(given)}`);
  return key;
}

/** Checks that the input is text of `least` to `most` characters. @throws ProtocolError */
export function checkText(field: string, given: unknown, most: number, least = 1): string {
  if (typeof given !== 'string') throw new ProtocolError(field, mismatch('text', given, { takes: 'text' }));
  if (given.length < least || given.length > most) {
    throw new ProtocolError(field, `must have ${least} to ${most} characters, not ${given.length}`);
  }
  if (LONE_SURROGATE.test(given)) throw new ProtocolError(field, 'must be whole characters; it has half of one');
  return given;
}
