import type { Operation } from './operation.ts';

type UncheckedOperation = { readonly type: Operation['type']; readonly [field: string]: string | number | null };
type Value = string | null;
type Forms = readonly (readonly [RegExp, (groups: readonly string[]) => UncheckedOperation])[];

export interface OperationSyntax {
  /**
   * Whether values may be quoted, and white space may be of any kind and length. Before engine 4, quotation marks were
   * part of the value.
   */
  readonly quotes: boolean;
  /** How to read `nothing` as a written value: as the word itself, or as `null`, which cannot be written. */
  readonly nothing: 'nothing' | null;
}

/** A key is one word without `=` or `:`. */
const KEY = String.raw`([^\s=:]+)`;
const ID = String.raw`#?(\d+)`;
const QUOTED = String.raw`"(?:[^"\\]|\\.)*"`;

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
  read: parseValue,
});

/** Parses an operation without validating it; `null` if the text matches no form. */
export function parseOperationText(text: string, { quotes, nothing }: OperationSyntax): object | null {
  const given = text.trim();
  for (const [form, read] of quotes ? quotedForms : plainForms) {
    const groups = form.exec(given);
    if (groups === null) continue;
    const written = read(groups.slice(1));
    return written['value'] === null ? { ...written, value: nothing } : written;
  }
  return null;
}

export function isOperationText(text: string): boolean {
  return parseOperationText(text.toLowerCase(), { quotes: true, nothing: null }) !== null;
}

export function parseValue(text: string): Value {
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
