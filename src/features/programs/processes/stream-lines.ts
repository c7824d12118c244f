import { stripVTControlCharacters } from 'node:util';
import type { ProgramException } from '#protocols/kit/programs.ts';
import { exceptionIn, FAILURE, SURVIVED_LINES, TRACE } from './stack-trace.ts';

/** Enough for a stack trace that leads from the user's line deep into a library. */
const TAIL_LINES = 250;
const QUOTED_LINES = 15;
const TAIL_LINE_LENGTH = 160;
/**
 * The most characters quoted from a stream. Both streams and the cause must fit in a crash event, or the last line
 * would be cut off.
 */
const QUOTED_LENGTH = 1200;
/** Blank lines and Node's own stack frames would push an exception's message out of the quote. */
const NOT_QUOTED = /^\s*$|^ {4}at .*\bnode:/;
/** The number of characters kept from a skipped chunk, enough for its last lines. */
const SKIPPED_LENGTH = 2000;

export class StreamLines {
  unfinished = '';
  private tail: string[] = [];
  /** The first lines of the latest stack trace, which a deep one pushes out of the tail. */
  private failure: { readonly lines: string[]; others: number } | null = null;

  get isEmpty(): boolean {
    return this.tail.length === 0 && this.unfinished === '';
  }

  push(chunk: string): string[] {
    const lines = chunk.split('\n');
    lines[0] = this.unfinished + lines[0];
    this.unfinished = lines.pop()!;
    for (let i = 0; i < lines.length; i++) {
      if (lines[i]!.endsWith('\r')) lines[i] = lines[i]!.slice(0, -1);
      if (this.tail.push(lines[i]!) > TAIL_LINES) this.tail.shift();
      this.watchFailure(lines[i]!);
    }
    return lines;
  }

  skip(chunk: string): void {
    this.push(chunk.slice(-SKIPPED_LENGTH));
  }

  /** The last lines under a heading, or the empty text if there are none. A long stack trace is quoted from its top. */
  lastLines(stream: string, count = QUOTED_LINES, omits = (_line: string) => false): string {
    const last = quoted([...this.tail, this.unfinished].slice(this.tail.findLastIndex(omits) + 1)).slice(-count);
    while (last.join('').length > QUOTED_LENGTH) last.shift();
    const top = quoted(this.failure?.lines ?? []).slice(0, count);
    while (top.join('').length > QUOTED_LENGTH) top.pop();
    if (top.length > 0 && !last.includes(top[0]!)) return `\nFrom ${stream}:${top.join('')}\n  …`;
    return last.length === 0 ? '' : `\nLast lines of ${stream}:${last.join('')}`;
  }

  /** The exception that the last lines report, if any. */
  exception(withoutPaths: (text: string) => string): ProgramException | null {
    const lines = this.tail.map((line) => withoutPaths(stripVTControlCharacters(line.slice(0, SKIPPED_LENGTH))));
    const found = exceptionIn(lines);
    const cut = (text: string): string => cutLine(text, TAIL_LINE_LENGTH);
    return found && { error: cut(found.error), place: cut(found.place), source: cut(found.source) };
  }

  private watchFailure(line: string): void {
    const start = line.slice(0, 2 * TAIL_LINE_LENGTH);
    if (FAILURE.test(start)) this.failure = { lines: [], others: 0 };
    const { failure } = this;
    if (failure === null) return;
    if (failure.lines.length < TAIL_LINES) failure.lines.push(start);
    if (!TRACE.test(start) && ++failure.others > SURVIVED_LINES) this.failure = null;
  }
}

function quoted(lines: readonly string[]): string[] {
  return lines
    .map(stripVTControlCharacters)
    .filter((line) => !NOT_QUOTED.test(line))
    .map((line) => `\n  ${cutLine(line, TAIL_LINE_LENGTH)}`);
}

export function cutLine(line: string, lengthMax: number): string {
  return line.length > lengthMax ? `${line.slice(0, lengthMax).replace(/[\ud800-\udbff]$/, '')}…` : line;
}
