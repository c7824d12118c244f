/**
 * Splits a Jepsen history (EDN or JSON) into its entries. Brackets are matched here, because the EDN parser accepts
 * truncated input and reports no line numbers.
 */
import { parseEDNString } from 'edn-data';
import { runFileError } from '#cluster/run-file/error.ts';
import { show } from '#protocols/kit/fields.ts';
import { LongNumber } from '../decimal.ts';
import { readExactJson } from '../exact-json.ts';

export interface JepsenEntry {
  /** The entry's first line, from 1. */
  readonly line: number;
  /** The entry's fields, with EDN keywords converted to strings and tags dropped. */
  readonly fields: { readonly [name: string]: unknown };
}

interface Token {
  readonly text: string;
  readonly offset: number;
  readonly line: number;
}

const DEPTH_MAX = 100;
const closers = new Map(Object.entries({ '{': '}', '#{': '}', '[': ']', '(': ')' }));
const isCloser = (text: string): boolean => text === '}' || text === ']' || text === ')';
const isTag = (text: string): boolean => /^#(?![#'{])/.test(text);

/**
 * @param skipped receives the line of each entry that is commented out or discarded
 * @throws RunFileError with the line of the first syntax error.
 */
export function* entriesIn(text: string, name: string, skipped: number[]): Generator<JepsenEntry> {
  const tokens = tokensIn(text, name, skipped);
  let list: Token | null = null;
  let [isFirst, isOver, discards, line] = [true, false, 0, 1];
  for (const token of tokens) {
    ({ line } = token);
    if (isOver) throw runFileError(name, line, 'there is more after the end of the list. A file holds one history');
    if (isTag(token.text)) {
      if (token.text === '#_') discards++;
      else if (text.slice(token.offset + token.text.length).trimStart() === '')
        throw truncated(name, line, 'this entry');
      continue;
    }
    if (token.text === '{') {
      const form = formFrom(token, tokens, name);
      line = form.at(-1)!.line;
      if (discards > 0) {
        discards--;
        skipped.push(token.line);
      } else yield { line: token.line, fields: fieldsOf(form, text, name) };
    } else if (isFirst && (token.text === '[' || token.text === '(')) list = token;
    else if (list !== null && token.text === closers.get(list.text)) isOver = true;
    else throw runFileError(name, line, `expected an entry in braces, not ${show(token.text)}`);
    isFirst = false;
  }
  if (list !== null && !isOver) throw truncated(name, line, `the list that starts in line ${list.line}`);
}

function truncated(name: string, line: number, what: string): Error {
  return runFileError(
    name,
    line,
    `the file ends inside ${what}. It is truncated, or a closing bracket or quote is missing`,
  );
}

function* tokensIn(text: string, name: string, skipped: number[]): Generator<Token, undefined> {
  const pattern = /\r\n?|\n|;[^\r\n]*|"|#[{_]|[{}[\]()]|(?:\\\S|[^\s,;"{}[\]()])[^\s,;"{}[\]()]*/g;
  let line = 1;
  for (let match = pattern.exec(text); match !== null; match = pattern.exec(text)) {
    const [{ index: offset }, first] = [match, match[0][0]];
    if (first === '\n' || first === '\r') line++;
    else if (first === '"') {
      let end = offset + 1;
      while (end < text.length && text[end] !== '"') end += text[end] === '\\' ? 2 : 1;
      if (end >= text.length) throw truncated(name, line, 'a string');
      const string = text.slice(offset, (pattern.lastIndex = end + 1));
      yield { text: string, offset, line };
      if (string.includes('\n')) line += string.split('\n').length - 1;
    } else if (first !== ';') yield { text: match[0], offset, line };
    else if (/[:"](?:process|type)\b/.test(match[0])) skipped.push(line);
  }
}

function formFrom(first: Token, tokens: Iterator<Token, undefined>, name: string): Token[] {
  const [form, open] = [[first], [first]];
  while (open.length > 0) {
    const token = tokens.next().value;
    if (token === undefined) throw truncated(name, first.line, 'this entry');
    form.push(token);
    if (closers.has(token.text) && open.push(token) > DEPTH_MAX)
      throw runFileError(name, token.line, `brackets are nested more than ${DEPTH_MAX} deep`);
    if (!isCloser(token.text)) continue;
    const { text, line } = open.pop()!;
    if (closers.get(text) !== token.text)
      throw runFileError(name, line, `"${text}" is closed by "${token.text}" in line ${token.line}`);
  }
  return form;
}

function fieldsOf(form: readonly Token[], text: string, name: string): JepsenEntry['fields'] {
  const { offset, line } = form[0]!;
  if (form[1]!.text.startsWith('"')) {
    const json = text.slice(offset, form.at(-1)!.offset + 1);
    return readExactJson(json, { name, line, listMax: Infinity }) as JepsenEntry['fields'];
  }
  let members: unknown[];
  try {
    // Parse the map as a vector, because the parser silently drops a map's key that has no value.
    const edn = `[${form.slice(1, -1).map(parsable).join(' ')}]`;
    members = plain(parseEDNString(edn, ednOptions)) as unknown[];
  } catch (error) {
    throw runFileError(name, line, `this is not EDN: ${(error as Error).message}`);
  }
  if (!Array.isArray(members) || members.length % 2 !== 0)
    throw runFileError(name, line, 'this entry has a key without a value');
  const fields = new Map<unknown, unknown>();
  for (let i = 0; i < members.length; i += 2) {
    if (fields.has(members[i])) throw runFileError(name, line, `the key ${show(members[i])} appears twice`);
    if (typeof members[i] === 'string') fields.set(members[i], members[i + 1]);
  }
  return Object.fromEntries(fields);
}

const ednOptions = {
  keywordAs: 'string',
  symbolAs: 'string',
  listAs: 'array',
  tagHandlers: { exact: (digits: unknown) => new LongNumber(String(digits)) },
} as const;

/**
 * Rewrites tokens that the EDN parser misreads: long numbers (rounded), `##Inf` (read as a tag) and `\]` (read as a
 * bracket).
 */
function parsable({ text }: Token): string {
  if (isTag(text)) return text === '#_' ? text : '';
  if (/^(?:#[#']|\\)/.test(text)) return JSON.stringify(text);
  const digits = /^\+?(-?\d+(?:\.\d+)?(?:[eE][+-]?\d+)?)[NM]?$/.exec(text)?.[1];
  if (digits === undefined) return text;
  return /^-?\d{1,15}$/.test(digits) ? String(Number(digits)) : `#exact "${digits}"`;
}

function plain(value: unknown): unknown {
  if (typeof value !== 'object' || value === null || value instanceof LongNumber) return value;
  if (Array.isArray(value)) return value.map(plain);
  const { map = [], set } = value as { map?: [unknown, unknown][]; set?: unknown[] };
  if (set !== undefined) return set.map(plain).sort((a, b) => (valueText(a) < valueText(b) ? -1 : 1));
  return Object.fromEntries(map.map(([key, member]) => [valueText(plain(key)), plain(member)]));
}

/** Formats a value canonically. A string is quoted unless it is a word, so that `1` and `"1"` differ. */
export function valueText(value: unknown): string {
  if (value == null) return 'nil';
  if (value instanceof LongNumber) return value.text;
  if (typeof value === 'string')
    return /^(?!(?:nil|true|false)$)\p{L}[\p{L}\p{N}._-]*$/u.test(value) ? value : JSON.stringify(value);
  if (typeof value !== 'object') return JSON.stringify(value);
  if (Array.isArray(value)) return `[${value.map(valueText).join(' ')}]`;
  const members = Object.entries(value).map(([key, member]) => `${valueText(key)} ${valueText(member)}`);
  return `{${members.sort().join(', ')}}`;
}
