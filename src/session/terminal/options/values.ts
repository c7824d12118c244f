import { parseDocument } from 'yaml';
import { noFileText, localPathOf } from '#session/files/file-address.ts';
import { ProtocolError } from '#protocols/kit/protocol.ts';
import { timeUs } from '#scenario/quantity.ts';
import { respell } from '#scenario/yaml/respell.ts';
import { isPlain, type Plain } from '#scenario/units.ts';
import { Refusal } from '#util/refusal.ts';
import { ambiguity, didYouMean, matchName, parseCount, parseDecimal } from '#util/spelling.ts';

/** A message whose option names depend on the caller: `--first-name` on the command line, `firstName` in the library. */
export type UsageText = (flag: (name: string) => string, file: string) => string;

export class UsageError extends Refusal {
  override name = 'UsageError';
  readonly text: UsageText;

  constructor(text: string | UsageText) {
    const words = typeof text === 'string' ? () => text : text;
    super(words((name) => `--${name}`, 'FILE'));
    this.text = words;
  }
}

export interface ValueParser<T> {
  /** The placeholder in the help text. Shells complete FILE and DIR with paths. */
  readonly label: string;
  readonly hint?: string;
  readonly words?: readonly string[];
  /** The option can be given several times, and its lists are joined. */
  readonly repeats?: true;
  /** @throws UsageError */
  parse(given: string, option: string): T;
}

/** Standard input or output, in place of a file. */
export const STDIO = '-';
const SECONDS_MAX = 1_000_000;

export function refuse(option: string, expected: string, given: string, names: readonly string[] = []): never {
  throw new UsageError(`${option} must be ${expected}, not ${JSON.stringify(given)}${didYouMean(given, names)}`);
}

/** Accepts any text, for values whose meaning depends on other options. */
export function text(label: string, words: readonly string[] = []): ValueParser<string> {
  return { label, words, parse: (given) => given };
}

export function count(min: number, max = Number.MAX_SAFE_INTEGER): ValueParser<number> {
  const range = max === Number.MAX_SAFE_INTEGER ? `of at least ${min}` : `from ${min} to ${max}`;
  return {
    label: 'N',
    ...(max < 100 && { hint: `${min} to ${max}` }),
    parse(given, option) {
      const value = parseCount(given) ?? NaN;
      return value >= min && value <= max ? value : refuse(option, `a whole number ${range}`, given);
    },
  };
}

export function quantity(
  label: string,
  expected: string,
  [min, max]: readonly [number, number],
  read: (given: string) => number | null,
): ValueParser<number> {
  return {
    label,
    parse(given, option) {
      const value = read(given) ?? NaN;
      if (value >= min && value <= max) return value;
      const cause = ambiguity(JSON.stringify(given));
      if (cause !== null) throw new UsageError(`${option} ${cause}`);
      return refuse(option, expected, given);
    },
  };
}

/** Parses seconds, or a time with a unit, into µs. */
function time(min: 0 | 1): ValueParser<number> {
  const expected = `a number of seconds${min === 0 ? '' : ' above 0'}, at most ${SECONDS_MAX}, or a time such as 500ms`;
  return quantity('TIME', expected, [min, SECONDS_MAX * 1e6], (given) =>
    timeUs(parseDecimal(given) === null ? given : `${given} s`),
  );
}

export const moment = time(0);
export const duration = time(1);
export const seconds: ValueParser<number> = {
  label: 'N',
  parse: (given, option) => duration.parse(given, option) / 1e6,
};

/** @param resolve maps an alias to its name */
export function choice<Name extends string>(
  names: readonly Name[],
  resolve?: (given: string) => string | undefined,
): ValueParser<Name> {
  const expected = names.length === 2 ? names.join(' or ') : `one of ${names.join(', ')}`;
  return {
    label: 'NAME',
    hint: names.join(', '),
    words: names,
    parse: (given, option) => matchName(resolve?.(given) ?? given, names) ?? refuse(option, expected, given, names),
  };
}

export function list<T>(item: ValueParser<T>): ValueParser<readonly T[]> {
  return {
    ...item,
    label: `${item.label}S`,
    parse: (given, option) => given.split(/[,;]/).map((one) => item.parse(one.trim(), option)),
  };
}

/** A path, a `file://` address or `-`. */
export const path: ValueParser<string> = {
  label: 'FILE',
  parse(given, option) {
    const found = localPathOf(given);
    if (found === null) throw new UsageError(noFileText(given));
    return found === '' ? refuse(option, 'the name of a file', given) : found;
  },
};

export const folder: ValueParser<string> = {
  label: 'DIR',
  parse: (given, option) =>
    given === '' || given === STDIO
      ? refuse(option, 'the name of a folder, since several files are written', given)
      : path.parse(given, option),
};

/** Parses an option's value as leniently as the same field in a scenario file. */
export function scenarioField(field: string, expected: string): ValueParser<Plain> {
  return {
    label: 'JSON',
    parse(given, option) {
      const document = parseDocument(given, { uniqueKeys: false });
      // An asterisk would be a YAML alias, which scenarios refuse too.
      const isReadable = document.errors.length === 0 && !given.includes('*');
      if (isReadable) respell(document.contents, field);
      const value: unknown = isReadable ? document.toJS() : null;
      return isPlain(value) ? value : refuse(option, `${expected} as JSON`, given);
    },
  };
}

/** Turns a ProtocolError about a field into a UsageError about the option of the same name. */
export function asOption<T>(find: () => T): T {
  try {
    return find();
  } catch (error) {
    throw error instanceof ProtocolError ? new UsageError(`--${error.message}`) : error;
  }
}
