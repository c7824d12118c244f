import { mismatch } from '#protocols/kit/fields.ts';
import { FieldError } from '#util/field-error.ts';
import type { FaultField, FaultSettings, FieldValue, FaultNumberField, Unit } from './fault.ts';

export class SettingsError extends FieldError {
  override name = 'SettingsError';
}

const wholeUnits: readonly Unit[] = ['µs', 'bytes/s', 'packets', 'count'];

/**
 * Validates partial settings and merges them into `base`.
 * @param path the fault's path, for errors
 * @throws SettingsError naming the unknown or out-of-range field
 */
export function completeSettings(
  path: string,
  fields: { readonly [field: string]: FaultField },
  given: unknown,
  base: FaultSettings,
): FaultSettings {
  const settings: Record<string, FieldValue> = { ...base };
  for (const [name, value] of Object.entries(plainObject(given, path))) {
    if (!Object.hasOwn(fields, name)) {
      const names = Object.keys(fields).join(', ');
      throw new SettingsError(`${path}.${name}`, `no such setting; there are ${names === '' ? 'none' : names}`);
    }
    settings[name] = checkField(`${path}.${name}`, fields[name]!, value);
  }
  return settings;
}

export function plainObject(value: unknown, path: string): { readonly [key: string]: unknown } {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) {
    throw new SettingsError(path, mismatch('an object with settings', value));
  }
  return value as { readonly [key: string]: unknown };
}

function checkField(path: string, field: FaultField, value: unknown): FieldValue {
  switch (field.type) {
    case 'choice':
      if (!field.choices.some((choice) => choice.value === value)) {
        const names = field.choices.map((choice) => choice.value).join(', ');
        throw new SettingsError(path, mismatch(`one of ${names}`, value));
      }
      return value as string;
    case 'numbers':
      if (!Array.isArray(value) || value.length === 0 || value.length > field.longest) {
        throw new SettingsError(path, `must be a list of 1 to ${field.longest} numbers`);
      }
      return value.map((one, i) => checkNumber(`${path}.${i}`, field, one));
    case 'number':
      return checkNumber(path, field, value);
  }
}

function checkNumber(path: string, range: Pick<FaultNumberField, 'min' | 'max' | 'unit'>, value: unknown): number {
  const { min, max, unit } = range;
  if (typeof value !== 'number' || !Number.isFinite(value) || value < min || value > max) {
    throw new SettingsError(path, mismatch(rangeText(min, max, unit), value, unit === 'share' ? { takes: unit } : {}));
  }
  if (wholeUnits.includes(unit) && !Number.isInteger(value)) {
    throw new SettingsError(path, mismatch(`a whole number (${unit})`, value));
  }
  return value;
}

function rangeText(min: number, max: number, unit: Unit): string {
  if (unit === 'µs') return `a time from ${min / 1_000_000} s to ${max / 1_000_000} s`;
  if (unit === 'share') return `a share from ${min * 100} % to ${max * 100} %`;
  return `a number from ${min} to ${max}${unit === '' ? '' : ` (${unit})`}`;
}
