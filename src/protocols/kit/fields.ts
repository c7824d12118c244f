/** Input validation. Each function returns the checked value, or throws an error that names the field. */
import { validNamesText } from '#util/listed.ts';
import { ProtocolError } from './protocol-error.ts';

type Fields = { readonly [key: string]: unknown };

/** Checks that the input is an object with only the `known` fields (`null` allows any). @throws ProtocolError */
export function objectField(field: string, given: unknown, known: readonly string[] | null): Fields {
  if (typeof given !== 'object' || given === null || Array.isArray(given)) {
    throw new ProtocolError(field, `must be an object, not ${show(given)}`);
  }
  for (const key of Object.keys(given)) {
    if (known && !known.includes(key))
      throw new ProtocolError(`${field}.${key}`, `there is no such field; there are ${validNamesText(known, key)}`);
  }
  return given as Fields;
}

export function flagField(field: string, given: unknown): boolean {
  if (typeof given !== 'boolean') throw new ProtocolError(field, `must be true or false, not ${show(given)}`);
  return given;
}

/** Checks that the input is an integer from `min` to `max`. `unit` appears in the error. @throws ProtocolError */
export function integerField(field: string, given: unknown, min: number, max: number, unit: string): number {
  if (typeof given !== 'number' || !Number.isInteger(given) || given < min || given > max) {
    throw new ProtocolError(field, `must be a whole number from ${min} to ${max}${unit}, not ${show(given)}`);
  }
  return given;
}

/** Checks that the input is a number from `min` to `max`. @throws ProtocolError */
export function numberField(field: string, given: unknown, min: number, max: number): number {
  if (typeof given !== 'number' || !(given >= min && given <= max)) {
    throw new ProtocolError(field, `must be a number from ${min} to ${max}, not ${show(given)}`);
  }
  return given;
}

export function oneOfField<T extends string>(field: string, given: unknown, values: readonly T[]): T {
  const found = values.find((one) => one === given);
  if (found !== undefined) return found;
  const last = values.length - 1;
  const names = values.map((one) => JSON.stringify(one));
  throw new ProtocolError(field, `must be ${names.slice(0, last).join(', ')} or ${names[last]}, not ${show(given)}`);
}

/** Checks that the input is a list of 1 to `max` items. @throws ProtocolError */
export function listField(field: string, given: unknown, max: number): readonly unknown[] {
  if (!Array.isArray(given)) throw new ProtocolError(field, `must be a list, not ${show(given)}`);
  if (given.length < 1 || given.length > max) {
    throw new ProtocolError(field, `must have 1 to ${max} items, not ${given.length}`);
  }
  return given;
}

export function show(given: unknown): string {
  if (given === undefined) return 'nothing';
  if (typeof given === 'string') return JSON.stringify(given);
  return typeof given === 'object' && given !== null ? (Array.isArray(given) ? 'a list' : 'an object') : String(given);
}
