/** Input validation. Each function returns the checked value, or throws an error that names the field. */
import type { Mismatch } from '#util/field-error.ts';
import { validNamesText } from '#util/listed.ts';
import { ProtocolError } from './protocol-error.ts';

type Fields = { readonly [key: string]: unknown };

/** Checks that the input is an object with only the `known` fields (`null` allows any). @throws ProtocolError */
export function objectField(field: string, given: unknown, known: readonly string[] | null): Fields {
  if (typeof given !== 'object' || given === null || Array.isArray(given)) {
    throw new ProtocolError(field, mismatch('an object', given));
  }
  for (const key of Object.keys(given)) {
    if (known && !known.includes(key))
      throw new ProtocolError(`${field}.${key}`, `there is no such field; there are ${validNamesText(known, key)}`);
  }
  return given as Fields;
}

export function flagField(field: string, given: unknown): boolean {
  if (typeof given !== 'boolean') throw new ProtocolError(field, mismatch('true or false', given));
  return given;
}

/** Checks that the input is an integer from `min` to `max`. `unit` appears in the error. @throws ProtocolError */
export function integerField(field: string, given: unknown, min: number, max: number, unit: string): number {
  if (typeof given !== 'number' || !Number.isInteger(given) || given < min || given > max) {
    const range = unit === ' µs' ? { rangeUs: [min, max] as const } : {};
    throw new ProtocolError(field, mismatch(`a whole number from ${min} to ${max}${unit}`, given, range));
  }
  return given;
}

/** Checks that the input is a number from `min` to `max`. @throws ProtocolError */
export function numberField(field: string, given: unknown, min: number, max: number): number {
  if (typeof given !== 'number' || !(given >= min && given <= max)) {
    throw new ProtocolError(field, mismatch(`a number from ${min} to ${max}`, given));
  }
  return given;
}

export function oneOfField<T extends string>(field: string, given: unknown, values: readonly T[]): T {
  const found = values.find((one) => one === given);
  if (found !== undefined) return found;
  const last = values.length - 1;
  const names = values.map((one) => JSON.stringify(one));
  throw new ProtocolError(field, mismatch(`${names.slice(0, last).join(', ')} or ${names[last]}`, given));
}

/** Checks that the input is a list of 1 to `max` items. @throws ProtocolError */
export function listField(field: string, given: unknown, max: number): readonly unknown[] {
  if (!Array.isArray(given)) throw new ProtocolError(field, mismatch('a list', given, { takes: 'list' }));
  if (given.length < 1 || given.length > max) {
    throw new ProtocolError(field, `must have 1 to ${max} items, not ${given.length}`);
  }
  return given;
}

export function mismatch(expected: string, found: unknown, more?: Pick<Mismatch, 'takes' | 'rangeUs'>): Mismatch {
  return { expected, found, shown: show(found), ...more };
}

export function show(given: unknown): string {
  if (given === undefined) return 'nothing';
  if (typeof given === 'string') return JSON.stringify(given);
  return typeof given === 'object' && given !== null ? (Array.isArray(given) ? 'a list' : 'an object') : String(given);
}
