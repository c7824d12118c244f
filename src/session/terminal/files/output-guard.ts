/** Refuses a command whose outputs would replace one of its inputs, or each other, before it starts. */
import { fstatSync, readdirSync, realpathSync, statSync, type BigIntStats } from 'node:fs';
import { basename, dirname, join, resolve, sep } from 'node:path';
import { STDIO, UsageError } from '../options/values.ts';
import { LOG_NAME } from '../program/stderr.ts';

export interface FolderUse {
  /** Names of the files that the command may create. */
  readonly writes: RegExp;
  /** Matches the names of existing files that the command may change. */
  readonly replaces?: RegExp;
}

interface Outputs {
  /** The options that name a folder, besides `stderr`. `out` is a file unless it is listed here. */
  readonly folders?: Readonly<Record<string, FolderUse>>;
  /** True if nothing is written to standard output. */
  readonly isSilent?: boolean;
}

const LOGS = { writes: LOG_NAME, replaces: LOG_NAME };
const INPUT_FIELDS = ['file', 'files', 'from', 'challenge'];
const [STDIN, STDOUT] = [0, 1];

/**
 * @param programFiles the files of the program that the command will start
 * @throws UsageError
 */
export function guardOutputs(request: object, programFiles: readonly string[] = [], outputs: Outputs = {}): void {
  const inputs = inputsOf(request, programFiles);
  const outputsIn = (field: string) =>
    stringsIn(request, field)
      .filter((path) => path !== STDIO)
      .map((path) => ({ field, path }));
  const files = ['svg', ...(outputs.folders?.out === undefined ? ['out'] : [])].flatMap(outputsIn);
  const folders = Object.entries({ ...outputs.folders, stderr: LOGS }).flatMap(([field, use]) =>
    outputsIn(field).map((output) => ({ ...output, ...use })),
  );
  const replaced = folders.flatMap(({ field, path, replaces }) =>
    namesIn(path)
      .filter((name) => replaces?.test(name))
      .map((name) => ({ field, path: join(path, name) })),
  );
  const printedTo = outputs.isSilent ? null : fileIdentity(STDOUT);
  for (const { field, path } of [...files, ...replaced]) {
    const identity = fileIdentity(path);
    if (identity === null) continue;
    if (inputs.has(identity))
      throw new UsageError((flag) => `${flag(field)} would overwrite the input, ${path}; choose another name`);
    if (identity === printedTo)
      throw new UsageError(
        (flag) => `${flag(field)} and standard output would both write ${path}; choose another name`,
      );
  }
  for (const file of files)
    for (const folder of folders) {
      const [filePath, folderPath] = [realPath(file.path), realPath(folder.path)];
      const isInside = dirname(filePath) === folderPath && folder.writes.test(basename(filePath));
      if (isInside || `${folderPath}${sep}`.startsWith(`${filePath}${sep}`))
        throw new UsageError(
          (flag) => `${flag(file.field)} and ${flag(folder.field)} could both write ${file.path}; choose another name`,
        );
    }
}

function inputsOf(request: object, programFiles: readonly string[]): Set<string | null> {
  const paths = [...INPUT_FIELDS.flatMap((field) => stringsIn(request, field)), ...programFiles];
  return new Set(paths.map((path) => fileIdentity(path === STDIO ? STDIN : path)));
}

function stringsIn(request: object, field: string): string[] {
  return [(request as Record<string, unknown>)[field]].flat().filter((value) => typeof value === 'string');
}

/** Identifies a regular file across all its names and links. Returns null if there is no such file. */
export function fileIdentity(file: string | number): string | null {
  let stats: BigIntStats;
  try {
    stats = typeof file === 'number' ? fstatSync(file, { bigint: true }) : statSync(file, { bigint: true });
  } catch {
    // The command reports a bad path when it opens it.
    return null;
  }
  if (!stats.isFile()) return null;
  // Some network drives report inode 0 for every file.
  if (stats.ino === 0n) return typeof file === 'number' ? null : realPath(file);
  return `${stats.dev}:${stats.ino}`;
}

/** The path need not exist yet. */
function realPath(path: string): string {
  const absolute = resolve(path);
  let real = absolute;
  try {
    real = realpathSync.native(absolute);
  } catch {
    if (dirname(absolute) !== absolute) real = join(realPath(dirname(absolute)), basename(absolute));
  }
  return process.platform === 'linux' ? real : real.toLowerCase();
}

function namesIn(folder: string): string[] {
  try {
    return readdirSync(folder);
  } catch {
    return [];
  }
}
