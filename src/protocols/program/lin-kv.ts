import { show } from '../kit/fields.ts';
import { ProtocolError } from '../kit/protocol.ts';
import { checkOperation } from '../log-service/check.ts';
import type { ObservedResult, Operation } from '../log-service/operation.ts';
import { excerpt, isObject, membersOf, parsed, valueText, type JsonFields } from './json-text.ts';

/** Keys and values are whole numbers, written as text. */
export type KvOperation = Extract<Operation, { type: 'get' | 'put' | 'cas' }>;

interface Indefinite {
  readonly type: 'indefinite' | 'malformed';
  readonly why: string;
}

const KEY_MISSING = 20;
const COMPARISON_FAILED = 22;
/** Maelstrom's error codes that guarantee that the operation had no effect. */
const DEFINITE: readonly unknown[] = [1, 10, 11, 12, 14, KEY_MISSING, 21, COMPARISON_FAILED, 30];

export const requestTypes = { get: 'read', put: 'write', cas: 'cas' } as const;

/** Validates an operation entered by the user. @throws ProtocolError */
export function checkKvOperation(given: unknown, field: string): KvOperation {
  const operation = checkOperation(given, field);
  if (operation.type !== 'get' && operation.type !== 'put' && operation.type !== 'cas')
    throw new ProtocolError(field, `a program has no transactions. Use get, put or cas, not ${operation.type}`);
  for (const [name, text] of Object.entries(operation)) {
    if (name === 'type' || /^(0|-?[1-9]\d{0,17})$/.test(text ?? '')) continue;
    const problem = `must be a whole number for a program, as in "put 1 = 3", not ${show(text ?? undefined)}`;
    throw new ProtocolError(`${field}.${name}`, problem);
  }
  return operation;
}

export function requestBody(operation: KvOperation, id: number): string {
  const head = `"type":"${requestTypes[operation.type]}","msg_id":${id},"key":${operation.key}`;
  if (operation.type === 'get') return `{${head}}`;
  if (operation.type === 'put') return `{${head},"value":${operation.value}}`;
  return `{${head},"from":${operation.expected},"to":${operation.value}}`;
}

export function answerOf(operation: KvOperation, body: JsonFields, json: string): ObservedResult | Indefinite {
  if (body.type === 'error') return errorOf(operation, body);
  const expected = `${requestTypes[operation.type]}_ok`;
  if (body.type !== expected) return { type: 'malformed', why: `a reply whose type is neither ${expected} nor error` };
  if (operation.type === 'put') return { type: 'done' };
  if (operation.type === 'cas') return { type: 'swapped', swapped: true, value: operation.expected };
  if (body.value === undefined) return { type: 'malformed', why: 'a read_ok without a value' };
  return { type: 'value', value: body.value === null ? null : valueText(membersOf(json).get('value')!) };
}

function errorOf({ type }: KvOperation, { code, text }: JsonFields): ObservedResult | Indefinite {
  if (type === 'get' && code === KEY_MISSING) return { type: 'value', value: null };
  if (type === 'cas' && (code === KEY_MISSING || code === COMPARISON_FAILED)) return { type: 'not-swapped' };
  const error = typeof code === 'number' ? `error ${code}` : 'an error without a code';
  const why = typeof text === 'string' && text !== '' ? `${error} (${excerpt(text, 100)})` : error;
  return { type: DEFINITE.includes(code) ? 'did-not-happen' : 'indefinite', why };
}

/** Shows a log entry that holds a client's request as that request: `write 1 = 4`. Other entries stay as they are. */
export function readableEntry(value: string, equals = ' = '): string {
  const requests = value.startsWith('{') && !/\d{16}/.test(value) ? requestsIn(parsed(value), equals) : [];
  return requests.length === 1 ? requests[0]! : value;
}

/** The shortest form: `write 1=4`. The example programs and the Go lab report such an entry as `write 1 = 4 (c1 #7)`. */
export function briefEntry(value: string): string {
  return readableEntry(value.replace(/^(write \d+) = /, '$1=').replace(/ \(c\d+ #\d+\)$/, ''), '=');
}

function requestsIn(entry: unknown, equals: string): string[] {
  if (!isObject(entry)) return [];
  const { type, key, value, from, to } = entry;
  const hasNumbers = (...fields: unknown[]): boolean => fields.every((field) => typeof field === 'number');
  if (type === 'read' && hasNumbers(key)) return [`read ${key}`];
  if (type === 'write' && hasNumbers(key, value)) return [`write ${key}${equals}${value}`];
  if (type === 'cas' && hasNumbers(key, from, to)) return [`cas ${key}: ${from} → ${to}`];
  return Object.values(entry).flatMap((field) => requestsIn(field, equals));
}
