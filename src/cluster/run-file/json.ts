/** Parses untrusted JSON. Syntax, depth, list lengths and keys are checked in linear time before any value is built. */
import { printParseErrorCode, visit, type JSONPath } from 'jsonc-parser';
import { runFileError } from './error.ts';

const JSON_DEPTH_MAX = 32;
/** The maximum size of a list or object, except for lists that `JsonLimits.listMax` covers. */
const JSON_MEMBERS_MAX = 10_000;
/** The most values in a file. This limits memory, because parsed values are larger than their text. */
const JSON_VALUES_MAX = 2_000_000;
/** The most consecutive spaces allowed, because the scanner is slow on long runs of them. */
const SPACES_MAX = 1000;

/** Keys that allow prototype pollution. */
const forbiddenKeys: readonly string[] = ['__proto__', 'constructor', 'prototype'];

const syntaxText: { readonly [code: string]: string } = {
  InvalidSymbol: 'this is not JSON',
  InvalidNumberFormat: 'this is not a number',
  PropertyNameExpected: 'the name of a field in double quotes was expected',
  ValueExpected: 'a value was expected',
  ColonExpected: 'a colon was expected',
  CommaExpected: 'a comma was expected',
  CloseBraceExpected: 'the file ends before the object does: "}" was expected',
  CloseBracketExpected: 'the file ends before the list does: "]" was expected',
  EndOfFileExpected: 'there is more after the end of the first value: a file holds one object',
  InvalidCommentToken: 'JSON has no comments',
  UnexpectedEndOfString: 'the text does not end on its line',
  UnexpectedEndOfNumber: 'this is not a number',
  InvalidUnicode: 'this is not a character: four hexadecimal digits were expected after \\u',
  InvalidEscapeCharacter: 'after a backslash, one of "\\/bfnrtu was expected',
  InvalidCharacter: 'a control character in a string must be escaped',
};

export interface JsonLimits {
  readonly name: string;
  /** The line number at which the text starts. */
  readonly line: number;
  /** The maximum length of lists at `listDepth`. */
  readonly listMax: number;
  /** The nesting depth of the long lists. @default 2, fields of the root object */
  readonly listDepth?: number;
}

/** @throws RunFileError naming the line of the first problem */
export function readJson(text: string, limits: JsonLimits): unknown {
  checkJson(text, limits);
  try {
    return JSON.parse(text) as unknown;
  } catch (error) {
    // The scanner accepts slightly more than the standard, such as other kinds of space.
    throw runFileError(
      limits.name,
      null,
      `this is not JSON: ${error instanceof Error ? error.message : String(error)}`,
    );
  }
}

function syntaxProblem(text: string, code: string, offset: number, length: number): string {
  if (text.trim() === '') return 'the file is empty';
  const found = text.slice(offset, offset + length);
  if (
    ['PropertyNameExpected', 'ValueExpected'].includes(code) &&
    /^[}\]]/.test(found) &&
    /,\s*$/.test(text.slice(Math.max(0, offset - SPACES_MAX), offset))
  ) {
    return `JSON has no comma before "${found}": remove it`;
  }
  if (code === 'InvalidSymbol' && /^[\w.+-]+$/.test(found)) {
    const isName = /^\s{0,9}:/.test(text.slice(offset + length, offset + length + 10));
    return isName
      ? `the name of a field needs double quotes: ${shortened(found)}`
      : `${shortened(found)} is not a JSON value`;
  }
  return syntaxText[code] ?? 'this is not JSON';
}

function checkJson(text: string, { name, line: first, listMax, listDepth = 2 }: JsonLimits): void {
  checkSpaces(text, name);
  let values = 0;
  /** The stack of open lists and objects. `keys` is null for a list. */
  const open: { members: number; readonly keys: Set<string> | null }[] = [];
  const refuse = (line: number, message: string): never => {
    throw runFileError(name, first + line, message);
  };
  const member = (line: number): void => {
    if (++values > JSON_VALUES_MAX) refuse(line, `there are more than ${JSON_VALUES_MAX.toLocaleString('en')} values`);
    const container = open.at(-1);
    if (container === undefined) return;
    const max = open.length === listDepth && container.keys === null ? listMax : JSON_MEMBERS_MAX;
    if (++container.members > max) {
      refuse(
        line,
        `there are more than ${max.toLocaleString('en')} ${container.keys === null ? 'entries' : 'fields'} here`,
      );
    }
  };
  const begin = (keys: Set<string> | null, line: number): void => {
    if (open.at(-1)?.keys === null) member(line);
    open.push({ members: 0, keys });
    if (open.length > JSON_DEPTH_MAX) refuse(line, `lists and objects are nested more than ${JSON_DEPTH_MAX} deep`);
  };
  visit(
    text,
    {
      onObjectBegin: (_offset, _length, line) => begin(new Set(), line),
      onObjectEnd: () => void open.pop(),
      onArrayBegin: (_offset, _length, line) => begin(null, line),
      onArrayEnd: () => void open.pop(),
      onObjectProperty: (key, _offset, _length, line) => {
        if (forbiddenKeys.includes(key)) refuse(line, `"${key}" cannot be the name of a field`);
        const { keys } = open.at(-1)!;
        if (keys!.has(key)) refuse(line, `the field ${shortened(key)} appears twice`);
        keys!.add(key);
        member(line);
      },
      onLiteralValue: (value, _offset, _length, line) => {
        if (open.at(-1)?.keys === null) member(line);
        if (value === Infinity || value === -Infinity) refuse(line, 'the number is too large');
        // Negative zero would be saved as 0, so the file would not round-trip.
        if (Object.is(value, -0)) refuse(line, 'write 0 instead of -0');
      },
      onError: (code, offset, length, line) =>
        refuse(line, syntaxProblem(text, printParseErrorCode(code), offset, length)),
    },
    { disallowComments: true, allowTrailingComma: false },
  );
}

function checkSpaces(text: string, name: string): void {
  let spaces = 0;
  for (let at = 0; at < text.length; at++) {
    const code = text.charCodeAt(at);
    spaces = code === 0x20 || code === 0x09 ? spaces + 1 : 0;
    if (spaces > SPACES_MAX) throw runFileError(name, null, `there are more than ${SPACES_MAX} spaces in a row`);
  }
}

/** Returns the 1-based line of each path's value or nearest ancestor. `readJson` must have accepted the text. */
export function linesOf(text: string, paths: readonly (readonly PropertyKey[])[]): number[] {
  const found = paths.map(() => ({ length: 0, line: 0 }));
  const see = (path: JSONPath, line: number): boolean => {
    let wanted = false;
    paths.forEach((sought, index) => {
      if (path.length > sought.length || !path.every((key, i) => key === sought[i])) return;
      wanted = true;
      if (path.length > found[index]!.length) found[index] = { length: path.length, line };
    });
    return wanted;
  };
  const seeValue = (
    _offset: number,
    _length: number,
    line: number,
    _character: number,
    path: () => JSONPath,
  ): boolean => see(path(), line);
  visit(text, {
    onObjectBegin: seeValue,
    onArrayBegin: seeValue,
    // After skipping a container, the visitor only resumes if the end callbacks exist.
    onObjectEnd: () => {},
    onArrayEnd: () => {},
    onObjectProperty: (key, _offset, _length, line, _character, path) => void see([...path(), key], line),
    onLiteralValue: (_value, _offset, _length, line, _character, path) => void see(path(), line),
  });
  return found.map(({ line }) => line + 1);
}

function shortened(key: string): string {
  return JSON.stringify(key.length > 60 ? `${key.slice(0, 60)}…` : key);
}
