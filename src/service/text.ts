/** Operations as people write them: the inverse of `describeOperation`. */
import type { Operation } from './operation.ts';

/** What a text says, not checked yet. */
type Written = { readonly type: Operation['type']; readonly [field: string]: string | number | null };
type Value = string | null;
type Forms = readonly (readonly [RegExp, (groups: readonly string[]) => Written])[];

/** How the text of an operation is read. */
export interface Style {
  /**
   * Whether a value can be in quotation marks, as in answers, and white space is of any kind and length. Engines before
   * 4 took the marks for a part of the value.
   */
  readonly quotes: boolean;
  /** What `nothing` is where a value is written: the word, or no value, which nobody can write. */
  readonly nothing: 'nothing' | null;
}

/** A key: one word without the signs that end it. */
const KEY = String.raw`([^\s=:]+)`;
const ID = String.raw`#?(\d+)`;
const QUOTED = String.raw`"(?:[^"\\]|\\.)*"`;

/** How operations are written, for messages. */
export const operationForms =
  'begin · write KEY = VALUE in #ID · commit #ID · abort #ID · get KEY · put KEY = VALUE · cas KEY: OLD -> NEW';

const plainForms = formsOf({
  space: ' ',
  gap: ' ?',
  value: '(.*?)',
  read: (text) => (text === 'nothing' ? null : text),
});
const quotedForms = formsOf({
  space: String.raw`\s+`,
  gap: String.raw`\s*`,
  value: `(${QUOTED}|.*?)`,
  read: valueNamed,
});

/** The operation that a text stands for, not checked yet; `null` when it is none. */
export function operationNamed(text: string, { quotes, nothing }: Style): object | null {
  const given = text.trim();
  for (const [form, read] of quotes ? quotedForms : plainForms) {
    const groups = form.exec(given);
    if (groups === null) continue;
    const written = read(groups.slice(1));
    return written['value'] === null ? { ...written, value: nothing } : written;
  }
  return null;
}

/** The value that a text stands for: `nothing` is none; in quotation marks, whatever is between them. */
export function valueNamed(text: string): Value {
  if (text === 'nothing') return null;
  if (!text.startsWith('"')) return text;
  try {
    const value: unknown = JSON.parse(text);
    return typeof value === 'string' ? value : text;
  } catch {
    return text;
  }
}

function formsOf({
  space,
  gap,
  value,
  read,
}: {
  space: string;
  gap: string;
  value: string;
  read: (text: string) => Value;
}): Forms {
  const put = `${KEY}${gap}=${gap}${value}`;
  return [
    [/^begin$/, () => ({ type: 'begin' })],
    [
      RegExp(`^write${space}${put}${space}in${space}${ID}$`),
      ([key, written, id]) => ({ type: 'write', transaction: Number(id), key: key!, value: read(written!) }),
    ],
    [RegExp(`^commit${space}${ID}$`), ([id]) => ({ type: 'commit', transaction: Number(id) })],
    [RegExp(`^abort${space}${ID}$`), ([id]) => ({ type: 'abort', transaction: Number(id) })],
    [RegExp(`^get${space}${KEY}$`), ([key]) => ({ type: 'get', key: key! })],
    [RegExp(`^put${space}${put}$`), ([key, written]) => ({ type: 'put', key: key!, value: read(written!) })],
    [
      RegExp(`^cas${space}${KEY}:${gap}${value}${gap}(?:→|->)${gap}${value}$`),
      ([key, expected, written]) => ({ type: 'cas', key: key!, expected: read(expected!), value: read(written!) }),
    ],
  ];
}
