/** Reads Jepsen's table of a history, as in `history.txt` or its log: process, type, function, value, and perhaps an error. */
import { runFileError } from '#cluster/run-file/error.ts';
import { show } from '#protocols/kit/fields.ts';
import { ROW_FORM, sortLines, type TableRow } from './lines.ts';
import type { LooseEnds } from './loose-ends.ts';

const TOKEN = /"(?:[^"\\]|\\.)*"|#\{|[[\]{}()]|[^\s"[\]{}()]+|"/g;
/** What may follow the value of a successful operation: a keyword, or words in a column of their own. */
const REMARK = /^\s+[[{]?:\p{L}|^\t(?!(?:nil|true|false)\b)\p{L}+ \p{L}/u;

export interface Table extends LooseEnds {
  /** The rows as entries of EDN, each in its own line. */
  readonly edn: string;
}

/** @throws RunFileError if a row may be damaged or missing, since skipping it could change the verdict */
export function readTable(text: string, name: string): Table {
  const lines = text.split(/\r\n?|[\n\u2028\u2029]/);
  const { rows, unexplained } = sortLines(lines, name);
  const entries = lines.map(() => '');
  const read = new Set<string>();
  const crashed = new Map<string, number>();
  for (const row of rows) {
    const { line, prefix, process, isNemesis, type, f } = row;
    const refuse = (message: string): never => {
      throw runFileError(name, line, message);
    };
    // The table has no times, so the nemesis cannot be drawn, and its values need not be EDN.
    const [value, error] = isNemesis ? ['', ''] : columnsOf(row, refuse);
    const entry = `{:process ${process} :type :${type} :f ${JSON.stringify(f)}`;
    // The analysis shows a read's result in its invocation too.
    const identity = `${entry} ${type === 'invoke' && f.endsWith('read') ? '' : value}`;
    if (row.isInAnalysis) {
      if (!isNemesis && !read.has(identity))
        refuse("this follows the test's analysis, but repeats none of its operations. Give one test's history");
      continue;
    }
    read.add(identity);
    // Jepsen retires a process after an unknown outcome.
    if (type === 'invoke' && crashed.has(process) && prefix.includes('jepsen'))
      refuse(
        `process ${process} ended in line ${crashed.get(process)}, so this is another test. Give one test's history`,
      );
    if (type === 'info' && !isNemesis) crashed.set(process, line);
    const why = JSON.stringify(error.replace(/^\[?:(\S+?)(?:[\s\]].*)?$/, '$1'));
    entries[line - 1] = `${entry} :error ${why}${value && ` :value ${value}`}}`;
  }
  const isUnterminated = entries.at(-1) !== '';
  return { edn: entries.join('\n'), unexplained, unterminated: isUnterminated ? lines.length : null };
}

function columnsOf({ type, rest }: TableRow, refuse: (message: string) => never): [value: string, error: string] {
  const end = valueEnd(rest) ?? refuse(`the value ${show(rest.trim())} lacks a closing bracket or quote`);
  const [value, error] = [rest.slice(0, end).trim(), rest.slice(end).trim()];
  if (error !== '' && (type === 'invoke' || (type === 'ok' && !REMARK.test(rest.slice(end)))))
    refuse(`${show(error)} follows the value. ${ROW_FORM}`);
  // In EDN, these would start a comment or a further field.
  if (/^[^"[{(]*(?:;|,.)/.test(value)) refuse(`${show(value)} is not a value. ${ROW_FORM}`);
  return [value, error];
}

/** Returns where the first form of EDN ends; null if it does not. */
function valueEnd(text: string): number | null {
  let depth = 0;
  for (const { 0: token, index } of text.matchAll(TOKEN)) {
    if (token === '"') return null;
    if (/^#?[[{(]$/.test(token)) depth++;
    else if (/^[\]})]$/.test(token)) depth--;
    // A tag belongs to the form after it.
    else if (/^#[^#]/.test(token)) continue;
    if (depth <= 0) return depth < 0 ? null : index + token.length;
  }
  return depth === 0 ? text.length : null;
}
