/** Prepares a user's command to run in a node's folder, although its paths are relative to another folder. */
import { existsSync } from 'node:fs';
import { dirname, isAbsolute, relative, resolve, sep } from 'node:path';
import { findProgram } from './windows-program.ts';
import { pathWithHome } from '#util/system/home-folder.ts';

/** An operator, or a word with its quotes. */
const TOKEN = /[;&|<>()\n]+|(?:'[^']*'|"(?:\\.|[^"\\])*"|\\.|[^\s;&|<>()'"\\])+/g;
const WINDOWS_TOKEN = /[&|<>()\n]+|(?:"[^"]*"|[^\s&|<>()"])+/g;
const OPERATOR = /^[;&|<>()\n]/;
const WINDOWS_OPERATOR = /^[&|<>()\n]/;
const ASSIGNMENT = /^\w+=/;
/** Redirections and options whose next word is an output path or no path, and so stays relative to the node. */
const KEEPS_NEXT = /^(?:.*>|-m|--?(?:data|state|storage|store|db|wal|log|out|dir)(?:[-_]?(?:dir|file|path))?=?)$/;
/** What may precede a path in one word: `--config=`, `-Dname.of.file=`, `-Ilib`, Java's `@options`. */
const OPTION = /^(?:[\w.-]+=|-I(?=.)|@)/;
/** Options and variables whose value is a list of paths. */
const TAKES_LIST = /^(?:-cp|-classpath|--class-path=?|--module-path=?|-p|-I|\w*(?:PATH|LIB)=)$/;
const CURRENT_FOLDER = /^(?:\$PWD|\$\{PWD\}|%CD%)(?=[\\/].)/;

/**
 * Returns the command with every word that names an existing file or folder in `cwd` made absolute.
 * @param base makes the paths relative to this folder instead
 */
export function anchorPaths(
  command: string,
  cwd: string,
  windows = process.platform === 'win32',
  base?: string,
): string {
  const moved = (path: string): string =>
    base === undefined ? resolve(cwd, path) : relative(base, resolve(cwd, path)).replace(/^(?!\.\.)/, `.${sep}`);
  let previous = '';
  let expectsProgram = true;
  return command.replace(windows ? WINDOWS_TOKEN : TOKEN, (token) => {
    const option = OPTION.exec(token)?.[0] ?? '';
    const kept = OPERATOR.test(token) || KEEPS_NEXT.test(option || previous);
    const isProgram = expectsProgram && option === '';
    expectsProgram = /^(?:[;&|(\n]+|exec|env)$/.test(token) || (expectsProgram && ASSIGNMENT.test(token));
    const isList = TAKES_LIST.test(option || previous);
    previous = token;
    const word = token.slice(option.length);
    const path = (windows ? word.replaceAll('"', '') : unquote(word)).replace(CURRENT_FOLDER, '.');
    if (isList && !kept) return option + (anchoredList(path, cwd, windows, moved) ?? word);
    // A bare program name is looked up on the PATH, even beside a folder called "node".
    if (kept || path === '' || isAbsolute(path) || (isProgram && !/[\\/]/.test(path))) return token;
    // Windows adds the extension: `bin\serve` starts bin\serve.cmd.
    const absolute = (windows && isProgram && findProgram(path, cwd, process.env)) || resolve(cwd, path);
    if (existsSync(absolute)) return option + quoted(moved(absolute), windows);
    // The shell expands a pattern such as target/*.jar. Other patterns may mean the node's own files.
    const isPattern =
      !windows && option === '' && /^[\w./-]*\*[\w*-]*\.(?:jar|go|java)$/.test(word) && existsSync(dirname(absolute));
    return isPattern ? `${quoted(moved(cwd), false)}/${word}` : token;
  });
}

/** Returns the arguments that become paths although they do not look like one, each with its replacement. */
export function surprisingPaths(
  command: string,
  cwd: string,
  windows = process.platform === 'win32',
): [string, string][] {
  const tokensOf = (text: string): string[] => text.match(windows ? WINDOWS_TOKEN : TOKEN) ?? [];
  const anchored = tokensOf(anchorPaths(command, cwd, windows));
  return tokensOf(command).flatMap((token, i) =>
    token === anchored[i] || /[\\/.]/.test(token.replace(OPTION, '')) ? [] : [[token, anchored[i]!]],
  );
}

/** Anchors each existing entry of a list such as `classes:lib/*`. Returns null if there is none. */
function anchoredList(list: string, cwd: string, windows: boolean, moved: (path: string) => string): string | null {
  const entries = list.split(windows ? ';' : ':');
  const isLocal = (entry: string): boolean =>
    entry !== '' && !isAbsolute(entry) && existsSync(resolve(cwd, entry.replace(/\*$/, '')));
  if (!entries.some(isLocal)) return null;
  if (windows) return quoted(entries.map((entry) => (isLocal(entry) ? moved(entry) : entry)).join(';'), true);
  // Double quotes let the shell expand variables in the other entries.
  return entries.map((entry) => (isLocal(entry) ? quoted(moved(entry), false) : `"${entry}"`)).join(':');
}

/**
 * Returns the line for a POSIX shell in the node's folder. `go run` builds in the project's folder, and starts the
 * result in the node's.
 */
export function posixLine(command: string, cwd: string): string {
  const anchored = anchorPaths(command, cwd, false);
  const [, goRun, rest = ''] = /^((?:\w+=\S* +)*(?:\S*\/)?go +run) +(.*)$/.exec(command) ?? [];
  if (goRun === undefined || !isSimple(`go ${rest}`) || /(?:^| )-(?:exec|C)\b/.test(rest))
    return `${isSimple(anchored) ? 'exec ' : ''}${anchored}`;
  const inNodeFolder = quoted(`sh -c 'cd "$SYNOD_NODE_DIR" && exec "$0" "$@"'`, false);
  // Go cannot remove its temporary files when it is killed, so they go beside the nodes' folders.
  return `cd ${quoted(cwd, false)} && GOTMPDIR="$SYNOD_NODE_DIR/.." ${goRun} ${anchorPaths(`-exec ${inNodeFolder} ${rest}`, cwd, false)}`;
}

function quoted(path: string, windows: boolean): string {
  if (/^\.[\w./-]*$/.test(path)) return path;
  return windows ? `"${path}"` : `'${path.replaceAll("'", String.raw`'\''`)}'`;
}

export function filesNamedBy(command: string, cwd: string, windows = process.platform === 'win32'): string[] {
  const tokens: string[] = command.match(windows ? WINDOWS_TOKEN : TOKEN) ?? [];
  return tokens
    .map((token) => resolve(cwd, pathWithHome(windows ? token.replaceAll('"', '') : unquote(token))))
    .filter(existsSync);
}

/** Whether the command is a single program with arguments, which the shell can `exec`. */
function isSimple(command: string): boolean {
  const tokens: string[] = command.match(TOKEN) ?? [];
  return !/^(?:\w+=|(?:exec|exit|\.)$)/.test(tokens[0] ?? '') && !tokens.some((token) => OPERATOR.test(token));
}

/** Returns the program and its arguments, or null if the command needs cmd.exe: for operators, variables or escapes. */
export function windowsWords(command: string): string[] | null {
  const tokens: string[] = command.match(WINDOWS_TOKEN) ?? [];
  const isPlain = !/[%^]|[\\"]"/.test(command) && command.split('"').length % 2 === 1;
  if (!isPlain || tokens.some((token) => WINDOWS_OPERATOR.test(token))) return null;
  return tokens.map((token) => token.replaceAll('"', ''));
}

function unquote(word: string): string {
  return word.replace(
    /'([^']*)'|"((?:\\.|[^"\\])*)"|\\(.)/g,
    (_all, single?: string, double?: string, escaped?: string) =>
      single ?? double?.replace(/\\(["\\$`])/g, '$1') ?? escaped!,
  );
}
