/** Validates the options of a call with the command line's parsers, so that both have the same defaults and limits. */
import { resolve } from 'node:path';
import { inspect } from 'node:util';
import { STDIO } from '#session/terminal/options/values.ts';
import {
  isSwitchedOn,
  type CommandDeclaration,
  type CommandDefinition,
  type GivenOption,
} from '#session/terminal/options/declare.ts';
import { pathKind } from '#util/system/path-kind.ts';
import { TIME_MAX_US, timeUs } from '#scenario/quantity.ts';
import { isPlain } from '#scenario/units.ts';
import { Refusal } from '#util/refusal.ts';
import { didYouMean } from '#util/spelling.ts';

/** The options that have no flag. */
const OWN: Record<string, readonly [expected: string, isValid: (value: unknown) => boolean]> = {
  cwd: ['an existing folder', (value) => typeof value === 'string' && pathKind(resolve(value)) === 'folder'],
  signal: ['an AbortSignal', (value) => value instanceof AbortSignal],
  onEvent: ['a function', (value) => typeof value === 'function'],
};

const TEXTS = ['out', 'program', 'goLab', 'svg', 'stderr'];

export function refuseValue(name: string, expected: string, given: unknown): never {
  throw new Refusal(`${name} must be ${expected}, not ${inspect(given, { depth: 0, maxStringLength: 200 })}`);
}

/** Returns the names of a command's options, less `json`: a result is always data. */
export function optionsOf({ options }: CommandDeclaration, ...without: string[]): string[] {
  return Object.keys(options).filter((name) => name !== 'json' && !options[name]!.negates && !without.includes(name));
}

/** An option's value as it would be typed on the command line. */
type TypedOption = readonly [key: string, typed: string];

/** @throws UsageError */
export function parseOptions<Request>(
  command: CommandDefinition<Request>,
  options: readonly TypedOption[],
  operands: readonly string[] = [],
): Request {
  const given = options.flatMap(([key, typed]): GivenOption[] => {
    const { value, fallback } = command.options[key]!;
    if (value !== null) return [[key, value.parse(typed, key)]];
    const isOn = isSwitchedOn(typed, key);
    return isOn || fallback === true ? [[key, isOn]] : [];
  });
  return command.request(given, operands);
}

/** @throws Refusal for an option that is not in `known` */
export function typedOptions(options: object, known: readonly string[]): TypedOption[] {
  if (!isPlain(options)) refuseValue('options', 'an object', options);
  return Object.entries(options).flatMap(([key, value]: [string, unknown]): TypedOption[] => {
    if (!known.includes(key))
      throw new Refusal(`there is no option ${key}${didYouMean(key, known) || `; there are ${known.join(', ')}`}`);
    if (value === undefined) return [];
    const own = OWN[key];
    if (own !== undefined) return own[1](value) ? [] : refuseValue(key, own[0], value);
    if (TEXTS.includes(key) && typeof value !== 'string') refuseValue(key, 'a string', value);
    if (['svg', 'stderr'].includes(key) && value === STDIO)
      refuseValue(key, 'a path, as the library prints nothing', value);
    if (value === null) refuseValue(key, 'a value or undefined', value);
    if (key === 'until') timeOf(key, value);
    if (key === 'roles' && isPlain(value))
      return [[key, String(Object.entries(value).map(([role, count]) => `${role}=${String(count)}`))]];
    return Array.isArray(value) && value.length === 0 ? [] : [[key, String(value)]];
  });
}

/** Returns µs. The unit is required, because a bare number means seconds on the command line and µs in a scenario. */
export function timeOf(name: string, given: unknown): number {
  const us = typeof given === 'string' && Number.isNaN(Number(given)) ? timeUs(given) : null;
  return us !== null && us >= 0 && us <= TIME_MAX_US
    ? us
    : refuseValue(name, 'a time up to 24 h with its unit, such as "2 s"', given);
}

/** @throws the signal's reason if it is aborted already */
export function signalOf({ signal = new AbortController().signal }: { readonly signal?: AbortSignal }): AbortSignal {
  signal.throwIfAborted();
  return signal;
}
