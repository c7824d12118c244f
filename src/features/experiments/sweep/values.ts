import type { Unit } from '#protocols/kit/settings.ts';
import { rangeEnds, rate, rateText, share, timeUs } from '#scenario/quantity.ts';
import { Refusal } from '#util/refusal.ts';
import { matchName, parseDecimal, parseSwitch } from '#util/spelling.ts';
import { timeText } from '#util/format.ts';

export interface VariedValue {
  /** In the engine's units; for a range, the lower end. */
  readonly value: number | string | boolean;
  /** The upper end of a range. */
  readonly to?: number;
  readonly label: string;
  /** For a share: the text as written. */
  readonly share?: string;
}

/** @throws Refusal saying what a value must look like. */
export type VariedValueParser = (text: string) => VariedValue;

/** Commas separate values, unless there are semicolons, as in `0,5 %; 1 %`. */
export function splitValues(text: string): string[] {
  return text
    .split(text.includes(';') ? ';' : ',')
    .map((one) => one.trim())
    .filter((one) => one !== '');
}

function refuse(text: string, expected: string): never {
  throw new Refusal(`${JSON.stringify(text)} is not ${expected}`);
}

export function numberText(unit: Unit, value: number): string {
  if (unit === 'µs') return timeText(Math.round(value));
  if (unit === 'share') return `${Number((value * 100).toPrecision(10))} %`;
  if (unit === 'percent') return `${value} %`;
  return String(unit === 'bytes/s' ? rateText(value) : value);
}

function numberIn(unit: Unit, text: string): number {
  const plain = parseDecimal(unit === 'percent' ? text.replace(/%$/, '') : text);
  if (plain === 0) return 0;
  if (unit === 'µs') return timeUs(text) ?? refuse(text, 'a time with a unit, such as 150ms');
  if (unit === 'bytes/s') return rate(text) ?? refuse(text, 'a rate with a unit, such as 64kB/s');
  if (unit !== 'share') return plain ?? refuse(text, 'a number of at least 0');
  const part = plain ?? share(text) ?? Infinity;
  return part <= 1 ? part : refuse(text, 'a share from 0% to 100%, such as 5%');
}

export function numberReader(unit: Unit): VariedValueParser {
  return (text) => {
    const value = numberIn(unit, text);
    return { value, label: numberText(unit, value), ...(unit === 'share' && { share: text }) };
  };
}

export function countReader(min: number, max: number): VariedValueParser {
  return (text) => {
    const value = parseDecimal(text) ?? NaN;
    if (!Number.isInteger(value) || value < min || value > max) refuse(text, `a whole number from ${min} to ${max}`);
    return { value, label: String(value) };
  };
}

/** A time, or a range such as `150-300ms` or `150 to 300 ms`. */
export const readTimeRange: VariedValueParser = (text) => {
  const ends = rangeEnds(text);
  if (ends === null) return numberReader('µs')(text);
  const [to, value] = [numberIn('µs', ends[1]), numberIn('µs', ends[0])];
  if (value > to) refuse(text, 'a range from a shorter to a longer time');
  return { value, to, label: `${timeText(value)}–${timeText(to)}` };
};

export const readFlag: VariedValueParser = (text) => {
  const value = parseSwitch(text) ?? refuse(text, 'on or off');
  return { value, label: value ? 'on' : 'off' };
};

export function choiceReader(choices: readonly string[]): VariedValueParser {
  return (text) => {
    const value = matchName(text, choices) ?? refuse(text, `one of ${choices.join(', ')}`);
    return { value, label: value };
  };
}

/** Warns if fractions stand among percentages, as in `0,0.5,1,5%`, where one unit was probably meant for all. */
export function mixedUnits(name: string, values: readonly VariedValue[]): string[] {
  const fractions = values.filter(({ share: text = '' }) => (parseDecimal(text) ?? 0) > 0);
  if (fractions.length === 0 || !values.some(({ share: text }) => text?.includes('%'))) return [];
  const read = fractions.map(({ share: text, label }) => `${text} as ${label}`).join(', ');
  return [
    `${name} mixes fractions and percentages, and reads ${read}. If you mean per cent, write % after each value.`,
  ];
}
