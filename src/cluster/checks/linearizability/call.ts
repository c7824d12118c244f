import { checkResult, checkText } from '#protocols/log-service/check.ts';
import type { ObservedResult, ObservedOperation } from '#protocols/log-service/operation.ts';
import { objectField, show } from '#protocols/kit/fields.ts';
import { ProtocolError } from '#protocols/kit/protocol.ts';
import { LongNumber } from './decimal.ts';
import type { Call } from './history.ts';
import { parsePosition, type CallEntry } from './places.ts';
import { historyReading, resultForms, parseAnswer, parseOperation, textOf } from './text.ts';

const CLIENT_LENGTH_MAX = 64;
const WHY_LENGTH_MAX = 1000;

/** @throws ProtocolError naming the field that is wrong. */
export function parseCall(field: string, given: unknown): CallEntry {
  const fields = objectField(field, given, ['client', 'session', 'operation', 'result', 'invoked', 'returned', 'at']);
  const { client, session = 0, invoked, returned = null, at = null } = fields;
  const name = checkText(`${field}.client`, textOf(client), CLIENT_LENGTH_MAX);
  if (fields['operation'] == null)
    throw new ProtocolError(`${field}.operation`, 'is missing: what did the client ask for?');
  const operation = parseOperation(`${field}.operation`, fields['operation']);
  const result = resultOf(`${field}.result`, fields['result'] ?? null, operation);
  if (result !== null && returned === null)
    throw new ProtocolError(`${field}.returned`, 'is missing: there is a result');
  return {
    ...{ field, client: name, session: count(`${field}.session`, session), operation, result },
    invoked: parsePosition(`${field}.invoked`, invoked),
    returned: returned === null ? null : parsePosition(`${field}.returned`, returned),
    lacksResult: fields['result'] == null && returned !== null,
    at: timesOf(`${field}.at`, at),
  };
}

function resultOf(field: string, given: unknown, operation: ObservedOperation): ObservedResult | null {
  if (given === null) return null;
  const text = textOf(given);
  if (typeof text !== 'string') return answerOf(field, given);
  const named = parseAnswer(operation, text);
  if (named === null)
    throw new ProtocolError(field, `${show(text)} is not an answer to ${operation.type}. Answers are ${resultForms}`);
  return answerOf(field, named);
}

const answerTypes = [
  'begun',
  'done',
  'value',
  'swapped',
  'not-swapped',
  'refused',
  'did-not-happen',
  'unknown',
] as const satisfies readonly (ObservedResult['type'] | 'unknown')[];

/** Returns null for an unknown outcome. */
function answerOf(field: string, given: unknown): ObservedResult | null {
  const { type, why = '', swapped } = objectField(field, given, null);
  if (type === 'unknown') {
    objectField(field, given, ['type']);
    return null;
  }
  if (type === 'did-not-happen' || type === 'refused') {
    objectField(field, given, ['type', 'why']);
    return { type, why: checkText(`${field}.why`, why, WHY_LENGTH_MAX, 0) };
  }
  if (type === 'not-swapped' || (type === 'swapped' && swapped === false && !('value' in (given as object)))) {
    objectField(field, given, ['type', 'swapped']);
    return { type: 'not-swapped' };
  }
  if (!answerTypes.some((known) => known === type))
    throw new ProtocolError(`${field}.type`, `must be one of ${answerTypes.join(', ')}, not ${show(type)}`);
  return checkResult(given, field, historyReading);
}

/** The times are optional and are used only for drawing. */
function timesOf(field: string, given: unknown): Call['at'] {
  if (given === null) return null;
  const { invoked, returned = null } = objectField(field, given, ['invoked', 'returned']);
  return {
    invoked: count(`${field}.invoked`, invoked),
    returned: returned === null ? null : count(`${field}.returned`, returned),
  };
}

function count(field: string, given: unknown): number {
  const number = given instanceof LongNumber ? Number(given.text) : given;
  if (Number.isSafeInteger(number) && (number as number) >= 0) return number as number;
  throw new ProtocolError(
    field,
    `must be a whole number from 0, not ${given instanceof LongNumber ? given.text : show(given)}`,
  );
}
