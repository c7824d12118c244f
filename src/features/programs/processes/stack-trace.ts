/** Finds the exception that ended a program, and the user's own line, in the last lines of its standard error. */
import type { ProgramException } from '#protocols/kit/programs.ts';
import { HELPER } from '#protocols/program/exception.ts';

interface Frame {
  readonly file: string;
  readonly line: string;
  readonly name?: string | undefined;
  readonly source?: string | undefined;
}

interface Trace {
  readonly error: string;
  /** Innermost first. */
  readonly frames: readonly Frame[];
  /** The index of the trace's last line. */
  readonly end: number;
}

/** After this many other lines, the program has evidently survived the failure. */
export const SURVIVED_LINES = 10;
/** The line that Go, Rust, Java and Node print above a stack trace. */
export const FAILURE =
  /^(?:panic(?: in \S+)?: |fatal error: |thread '.*panicked at |Exception in thread |[\w.]*(?:Error|Exception)(?: \[\w+\])?(?:: |$))/;
/** Lines of a stack trace: blank, indented, a call or a heading. */
export const TRACE =
  /^(?:$|\s|goroutine |created by |runtime[ :]|\[signal |\.\.\.|stack backtrace|note: |Caused by|Node\.js v|exit status|\S+\(.*\)$)/;

const PYTHON_FRAME = /^ {2}File "(?<file>.+)", line (?<line>\d+)(?:, in (?<name>.+))?$/;
/** Node's first line, above the source line and a caret. */
const THROWN_AT = /^(?<file>\S.*\.[cm]?[jt]s):(?<line>\d+)$/;
const FRAMES = [
  /^\s+at (?:async )?(?<name>.+?) \((?<file>.+):(?<line>\d+):\d+\)(?: \{)?$/, // Node
  /^\s+at (?:async )?(?<file>.+):(?<line>\d+):\d+(?: \{)?$/, // Node, Rust
  /^\s+at (?<name>\S+)\((?<file>.+):(?<line>\d+)\)$/, // Java
  /^\s+(?<file>.+\.go):(?<line>\d+)(?: \+0x\w+| in (?<name>.+))?$/, // Go
];
const RUST_PANIC = /^thread '.*panicked at (?<file>.+):(?<line>\d+):\d+:$/;
const LIBRARY =
  /^(?:<|node:|\/rustc\/)|[\\/](?:lib[\\/]python[\d.]*|Python[\d-]*[\\/]Lib|(?:site|dist)-packages|node_modules|pkg[\\/]mod|go[\d.-]*[\\/](?:libexec[\\/])?src|src[\\/]runtime)[\\/]/;

/** @param lines without this computer's folders: the project's is `.` */
export function exceptionIn(lines: readonly string[]): ProgramException | null {
  const trace = [pythonTrace(lines), downwardTrace(lines)].reduce((a, b) => ((b?.end ?? -1) > (a?.end ?? -1) ? b : a));
  if (trace === null || lines.slice(trace.end + 1).filter((line) => !TRACE.test(line)).length > SURVIVED_LINES)
    return null;
  const frames = trace.frames.filter(({ file, name = '' }) => !LIBRARY.test(file) && !/^(?:java|jdk)\./.test(name));
  // The line that only starts the helper is on every stack, and is not to blame.
  const isStart = (at: number): boolean => frames[at - 1]?.name === 'run' && HELPER.test(frames[at - 1]!.file);
  const own = frames.find(({ file }, at) => !HELPER.test(file) && !isStart(at));
  const frame = own ?? frames[0];
  if (frame === undefined) return null;
  const within = frame.name === undefined || frame.name.includes('<') ? '' : `, in ${frame.name}`;
  // Go's tools, and editors for Go, write a place as `main.go:66`.
  const line = frame.file.endsWith('.go') ? `:${frame.line}` : `, line ${frame.line}`;
  return {
    error: trace.error.trim(),
    place: `${frame.file.replace(/^\.[\\/]/, '')}${line}${own === undefined ? ' (the helper)' : within}`,
    source: own?.source?.trim() ?? '',
  };
}

const frameIn = (pattern: RegExp, line = ''): Frame | undefined => pattern.exec(line)?.groups as Frame | undefined;

/** Python prints the innermost frame last, and then the error. */
function pythonTrace(lines: readonly string[]): Trace | null {
  const last = lines.findLastIndex((line) => PYTHON_FRAME.test(line));
  const end = lines.findIndex((line, at) => at > last && /^\S/.test(line));
  if (last < 0 || end < 0) return null;
  const frames: Frame[] = [];
  for (let at = last; lines[at]?.startsWith('  '); at--) {
    const frame = frameIn(PYTHON_FRAME, lines[at]);
    if (frame) frames.push({ ...frame, source: lines[at + 1]!.startsWith('    ') ? lines[at + 1] : '' });
  }
  return { error: lines[end]!, frames, end };
}

/** Other languages print the error first, and then the frames from the innermost. */
function downwardTrace(lines: readonly string[]): Trace | null {
  const start = lines.findLastIndex((line) => FAILURE.test(line));
  if (start < 0) return null;
  const panic = frameIn(RUST_PANIC, lines[start]);
  if (panic) return { error: `panic: ${lines[start + 1] ?? ''}`, frames: [panic], end: start + 1 };
  const frames: Frame[] = [];
  let end = start;
  for (let at = start + 1; at < lines.length; at++) {
    const frame = FRAMES.map((pattern) => frameIn(pattern, lines[at])).find((one) => one !== undefined);
    if (frame === undefined) continue;
    frames.push(frame);
    end = at;
  }
  // Node quotes the line that threw. A syntax error has no other frame of the user's.
  const above = lines.findLastIndex((line, at) => at < start && at >= start - 5 && THROWN_AT.test(line));
  const thrown = frameIn(THROWN_AT, lines[above]);
  if (thrown) {
    const named = frames[0]?.file === thrown.file && frames[0].line === thrown.line ? frames.shift() : undefined;
    frames.unshift({ ...thrown, ...named, source: lines[above + 1] });
  }
  return frames.length === 0 ? null : { error: lines[start]!.replace(/^Exception in thread ".*?" /, ''), frames, end };
}
