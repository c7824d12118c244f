/**
 * Compresses a list of similar records, to about a byte per field. Each field is stored as its difference from the same
 * field of the record before. The result is immutable plain data that `structuredClone` can copy.
 */
import { Reader, Writer } from './codec.ts';

export interface Compact {
  readonly bytes: Uint8Array;
  /** The values that `bytes` refer to by index: texts, keys, and whatever else has no encoding. */
  readonly constants: readonly unknown[];
}

/** What a field had last. The writer and the reader keep the same tree of these. */
interface Field {
  value: unknown;
  integer: number;
  keys: readonly string[];
  /** The fields of an object, by the position of their key. */
  readonly members: Field[];
  /** The one field that all elements of a list share. */
  element: Field | null;
}

const SAME = 0;
const CONSTANT = 1;
const LIST = 2;
const OBJECT = 3;
const OTHER_KEYS = 4;
/** This code and the higher ones give an integer's difference. */
const INTEGER = 5;
/** Larger integers are constants, so that every code is exact. */
const INTEGER_MAX = 2 ** 50;

const NO_KEYS: readonly string[] = [];
const createField = (): Field => ({ value: undefined, integer: 0, keys: NO_KEYS, members: [], element: null });

const writer = new Writer();

/** @param data lists and plain objects, without cycles. Any other object, such as a `Map`, is kept by reference. */
export function compact(data: unknown): Compact {
  const constants = new Map<unknown, number>();
  writer.clear();
  write(data, createField(), constants);
  return { bytes: writer.view().slice(), constants: [...constants.keys()] };
}

/** Returns an equal copy of the data. Its objects are new, so none is identical to an original. */
export function expand({ bytes, constants }: Compact): unknown {
  return read(new Reader(bytes), createField(), constants);
}

function write(value: unknown, field: Field, constants: Map<unknown, number>): void {
  if (value === field.value) return writer.byte(SAME);
  field.value = value;
  if (typeof value === 'number' && Number.isInteger(value) && Math.abs(value) < INTEGER_MAX) {
    const difference = value - field.integer;
    field.integer = value;
    writer.uint(INTEGER + (difference < 0 ? -2 * difference - 1 : 2 * difference));
  } else if (Array.isArray(value)) {
    writer.byte(LIST);
    writer.uint(value.length);
    const element = (field.element ??= createField());
    for (let at = 0; at < value.length; at++) write(value[at], element, constants);
  } else if (typeof value === 'object' && value !== null && value.constructor === Object) {
    if (hasKeys(value, field.keys)) writer.byte(OBJECT);
    else writeKeys(value, field, constants);
    let at = 0;
    for (const key in value)
      write((value as Record<string, unknown>)[key], (field.members[at++] ??= createField()), constants);
  } else {
    writer.byte(CONSTANT);
    writeConstant(value, constants);
  }
}

function hasKeys(object: object, keys: readonly string[]): boolean {
  let at = 0;
  for (const key in object) if (key !== keys[at++]) return false;
  return at === keys.length;
}

function writeKeys(object: object, field: Field, constants: Map<unknown, number>): void {
  field.keys = Object.keys(object);
  writer.byte(OTHER_KEYS);
  writer.uint(field.keys.length);
  for (const key of field.keys) writeConstant(key, constants);
}

function writeConstant(value: unknown, constants: Map<unknown, number>): void {
  let index = constants.get(value);
  if (index === undefined) constants.set(value, (index = constants.size));
  writer.uint(index);
}

function read(reader: Reader, field: Field, constants: readonly unknown[]): unknown {
  const code = reader.uint();
  if (code === SAME) return field.value;
  if (code === CONSTANT) return (field.value = constants[reader.uint()]);
  if (code >= INTEGER) {
    const size = code - INTEGER;
    return (field.value = field.integer += size % 2 === 0 ? size / 2 : -(size + 1) / 2);
  }
  if (code === LIST) {
    const element = (field.element ??= createField());
    const list = new Array<unknown>(reader.uint());
    for (let at = 0; at < list.length; at++) list[at] = read(reader, element, constants);
    return (field.value = list);
  }
  if (code === OTHER_KEYS) field.keys = Array.from({ length: reader.uint() }, () => constants[reader.uint()] as string);
  const { keys, members } = field;
  const object: Record<string, unknown> = {};
  for (let at = 0; at < keys.length; at++) object[keys[at]!] = read(reader, (members[at] ??= createField()), constants);
  return (field.value = object);
}
