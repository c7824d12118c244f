/** Converts a file's invocation and response positions, which may be any numbers, to safe integers. */
import { show } from '#protocols/kit/fields.ts';
import { ProtocolError } from '#protocols/kit/protocol.ts';
import { parseExactDecimal, LongNumber, scaleToIntegers, type Decimal } from './decimal.ts';
import type { Call } from './history.ts';

export interface FilePosition {
  readonly value: number | Decimal;
  readonly text: string;
}

export interface CallEntry extends Omit<Call, 'invoked' | 'returned'> {
  readonly field: string;
  readonly invoked: FilePosition;
  /** When the operation was answered or abandoned; `null` if never. */
  readonly returned: FilePosition | null;
  /** It returned, but the file gives no result, not even an unknown one. */
  readonly lacksResult: boolean;
}

/** @throws ProtocolError unless `given` is a non-negative number. */
export function parsePosition(field: string, given: unknown): FilePosition {
  if (given instanceof LongNumber && given.value !== null && given.value.digits >= 0n)
    return { value: given.value, text: given.text };
  if (Number.isSafeInteger(given) && (given as number) >= 0) return { value: given as number, text: String(given) };
  throw new ProtocolError(
    field,
    `must be a number from 0, not ${given instanceof LongNumber ? given.text : show(given)}`,
  );
}

/**
 * Converts positions to safe integers in the same order: unchanged if possible, else offsets from the earliest, else
 * their sort order. `over` is when the operation was answered or abandoned, `Infinity` if never.
 */
export function normalizePositions(entries: readonly CallEntry[]): { readonly call: Call; readonly over: number }[] {
  const places = entries.flatMap(({ invoked, returned }) => (returned === null ? [invoked] : [invoked, returned]));
  const exact = places.some(({ value }) => typeof value !== 'number') ? comparable(places) : null;
  const numberOf = (place: FilePosition): number => (exact === null ? (place.value as number) : exact.get(place)!);
  return entries.map(({ field: _, lacksResult: __, invoked, returned, ...rest }) => {
    const over = returned === null ? Infinity : numberOf(returned);
    const written = exact !== null && { written: { invoked: invoked.text, returned: returned?.text ?? null } };
    return {
      call: { ...rest, invoked: numberOf(invoked), returned: rest.result === null ? Infinity : over, ...written },
      over,
    };
  });
}

function comparable(places: readonly FilePosition[]): ReadonlyMap<FilePosition, number> {
  const decimals = places.map(({ value }) => (typeof value === 'number' ? parseExactDecimal(String(value))! : value));
  const whole = scaleToIntegers(decimals);
  const sorted = [...new Set(whole)].sort((a, b) => (a < b ? -1 : 1));
  const [first, last] = [sorted[0]!, sorted.at(-1)!];
  if (last - first <= Number.MAX_SAFE_INTEGER)
    return new Map(places.map((place, i) => [place, Number(whole[i]! - first)]));
  const ranks = new Map(sorted.map((value, rank) => [value, rank]));
  return new Map(places.map((place, i) => [place, ranks.get(whole[i]!)!]));
}
