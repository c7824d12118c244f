/** Sorts the lines of Jepsen's table or log into rows and other text. A line that may be a damaged row is refused. */
import { runFileError } from '#cluster/run-file/error.ts';
import { TABLE_ROW } from '#cluster/run-file/kind.ts';
import { show } from '#protocols/kit/fields.ts';

export const ROW_FORM = 'Each line needs a process, a type, a function and a value, as in: 0 :invoke :write 1';

const TYPE = '(?:invoke|ok|fail|info)';
const F = '(?:read|write|cas|append|get|put)';
/** The start of a client's row, which one line may hold only once. */
const ROW_START = new RegExp(String.raw`\d\s+:?${TYPE}\s+:?${F}(?:\s|$)`);
/** Two of a row's first three columns, in any logger's line. */
const ROW_REMAINS = new RegExp(
  String.raw`:${TYPE}\s+:?${F}(?:\s|$)|(?<!\S)\d+\s+(?:${TYPE}\s+:?|:(?!f\s)\S*\s+:)${F}(?:\s|$)`,
  'i',
);
/** The same, more loosely, for lines that no other logger wrote. */
const LOOSE_REMAINS = new RegExp(String.raw`\d\s*:${TYPE}(?![\w-])|(?<!\S)\d+\s+(?!:f\s)\S+\s+:${F}(?:\s|$)`, 'i');
/** An operation in EDN, in Jepsen's JSON or in Synod's format. */
const ENTRY = /^(?=.*(?::process\s|"process"\s*:|"invoked"\s*:))\s*(?:[[(]\s*)?(?:#[\w./-]+\s*)?\{/;
const OMISSION =
  /^[\s[(<>#;/-]*(?:\.{3,}|…|(?:\.{3}|…)?\s*(?:snip|(?:\d+ )?(?:(?:more )?(?:lines|rows) )?(?:omitted|skipped|truncated)))\W*$/i;
const LOG_LINE = /\b(?:TRACE|DEBUG|INFO|WARN|WARNING|ERROR|FATAL)\b|\bjepsen\.\w+\S*\s/;
const TEST_BOUNDARY = /\bjepsen\.core\W+(?:Running test|Run complete|Analysis complete)/;
const ANALYSIS = /analy[sz]|linearizable|inconsistent|run complete|everything looks good/i;
const WORD = /\p{L}(?:[\p{L}\p{N}._]*[\p{L}\p{N}])?/gu;

export interface TableRow {
  /** From 1. */
  readonly line: number;
  /** What stands before the process, such as a log's time and level. */
  readonly prefix: string;
  readonly process: string;
  readonly isNemesis: boolean;
  readonly type: string;
  readonly f: string;
  /** The value, and perhaps an error. */
  readonly rest: string;
  /** It stands in the analysis that ends a log, which prints some operations again. */
  readonly isInAnalysis: boolean;
}

export interface SortedLines {
  readonly rows: readonly TableRow[];
  /** The lines that were skipped although nothing shows who wrote them. */
  readonly unexplained: readonly number[];
}

/** @throws RunFileError if a row may be damaged or missing, since skipping it could change the verdict */
export function sortLines(lines: readonly string[], name: string): SortedLines {
  const found = lines.map((line) => TABLE_ROW.exec(line));
  const loggers = found.map((row) => row?.input.slice(0, row.index).match(WORD)?.at(-1));
  const ownLoggers = new Set(loggers);
  const [first, last] = [found.findIndex(Boolean), found.findLastIndex(Boolean)];
  const lastLogged = loggers.findLastIndex(Boolean);
  const isLog = lastLogged >= 0;
  const analysis = isLog ? lines.findIndex((line, at) => at > lastLogged && !found[at] && ANALYSIS.test(line)) : -1;
  const end = lines.findLastIndex((line) => line.trim() !== '');

  const [rows, unexplained]: [TableRow[], number[]] = [[], []];
  let model = found[first]!;
  /** Who wrote the previous line. A logger's message, and a row's error, may have several lines. */
  let writer: 'row' | 'error' | 'logger' | null = null;
  let boundary: number | null = null;
  for (const [at, text] of lines.entries()) {
    if (text.trim() === '') continue;
    const refuse = (message: string): never => {
      throw runFileError(name, at + 1, message);
    };
    const isInAnalysis = analysis >= 0 && at >= analysis;
    const match = found[at];
    if (match) {
      const { process, type, f, rest } = match.groups as Record<'process' | 'type' | 'f' | 'rest', string>;
      const prefix = text.slice(0, match.index);
      if (ROW_START.test(rest) || ROW_REMAINS.test(prefix)) refuse(`this line holds two operations. ${ROW_FORM}`);
      if (boundary !== null && !isInAnalysis)
        refuse(`this belongs to another test than the rows before line ${boundary}. Give one test's history`);
      const isNemesis = Number.isNaN(Number(process));
      rows.push({ line: at + 1, prefix, process, isNemesis, type, f, rest, isInAnalysis });
      if (!isNemesis && !isInAnalysis) model = match;
      writer = isNemesis || /\S\s+[^\s\]]*\p{L}/u.test(rest) ? 'error' : 'row';
      continue;
    }
    const isWithin = at > first && at < last;
    const isLogged = LOG_LINE.test(text);
    const continuesMessage: boolean = !isLogged && writer === 'logger';
    const isForeign: boolean = isLogged ? !text.match(WORD)!.some((word) => ownLoggers.has(word)) : continuesMessage;
    if (!isInAnalysis && OMISSION.test(text.trim()) && (isWithin || found[at - 1] || found[at + 1]))
      refuse('some operations are left out here. A verdict needs the whole history');
    if (ENTRY.test(text) && !((isInAnalysis || continuesMessage) && /^\s/.test(text)))
      refuse('this is an operation in another format than the rows of this table. Give one history, in one format');
    const [shape, start] = [shapeOf(text), startOf(model)];
    const mayBeCut = at > first && /[\p{L}\d]/u.test(shape) && start.startsWith(shape);
    const isOthers = isForeign || (isInAnalysis && at > analysis && !isLogged);
    const isDamaged = isOthers ? mayBeCut && at === end : mayBeCut || LOOSE_REMAINS.test(text);
    const isStray = isWithin && !isLog && !isForeign && writer !== 'error';
    if (isDamaged || isStray || shape.startsWith(start) || ROW_REMAINS.test(text))
      refuse(`${show(text.trim())} is not an operation. ${ROW_FORM}`);
    if (at > first && TEST_BOUNDARY.test(text)) boundary ??= at + 1;
    if (isForeign) writer = 'logger';
    if (isOthers ? mayBeCut : at !== analysis && /[^\s`>~]/.test(text)) unexplained.push(at + 1);
  }
  return { rows, unexplained };
}

/** A text without what differs from row to row: numbers and the widths of columns. */
function shapeOf(text: string): string {
  return text.trim().replaceAll(/\d+/g, '0').replaceAll(/\s+/g, ' ');
}

/** Returns the shape of a row up to its type, with the type's colon if it has one. */
function startOf({ input, index, groups }: RegExpExecArray): string {
  const afterProcess = index + groups!['process']!.length;
  return `${shapeOf(input.slice(0, afterProcess))} ${/^\s+:/.test(input.slice(afterProcess)) ? ':' : ''}`;
}
