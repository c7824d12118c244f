/** A wrapper script runs in the node's folder, but names the files of the user's project by relative paths. */
import { mkdirSync, statSync, symlinkSync } from 'node:fs';
import { dirname, isAbsolute, join, relative } from 'node:path';
import { headOf } from './file-head.ts';
import { filesNamedBy } from './shell-command.ts';
import { computerFailure, storageFailure } from '#util/system/computer-failures.ts';

const SCRIPT_BYTES_MAX = 64_000;
const CODE = /\.(?:py|rb|[cm]?[jt]s|jar|java|go|sh|pl|php|lua|exs|clj)$/;

/** Returns the files and folders in `cwd`, relative to it, that the command's shell scripts name. */
export function wrapperFiles(command: string, cwd: string): string[] {
  const named = filesNamedBy(command, cwd).flatMap((path) => filesNamedBy(scriptIn(path), cwd));
  const paths = new Set(named.map((path) => relative(cwd, path)));
  return [...paths].filter((path) => path !== '' && !path.startsWith('..') && !isAbsolute(path));
}

/** Whether nodes may share the file. Any other file may be one in which a node keeps its state. */
export function isCode(path: string): boolean {
  const stats = statSync(path, { throwIfNoEntry: false });
  return stats?.isFile() === true && (CODE.test(path) || ((stats.mode & 0o100) > 0 && isProgram(path)));
}

/** Makes files of `cwd` appear under the same relative paths in a node's folder. */
export function linkFiles(paths: readonly string[], cwd: string, folder: string): void {
  for (const path of paths) {
    try {
      mkdirSync(dirname(join(folder, path)), { recursive: true });
      symlinkSync(join(cwd, path), join(folder, path));
    } catch (error) {
      if (computerFailure(error) !== null) throw storageFailure(error, folder);
      // The link is there from an earlier start, or the system allows none. A failed start then gets advice.
    }
  }
}

/** Looks for `#!`, ELF or Mach-O, because some file systems mark every file as executable. */
function isProgram(path: string): boolean {
  return /^(?:2321|7f454c46|cffaedfe|cafebabe)/.test(headOf(path, 4).toString('hex'));
}

/** The text of a shell script without its comment lines; empty for any other file. */
function scriptIn(path: string): string {
  const text = headOf(path, SCRIPT_BYTES_MAX).toString();
  return /\.(?:sh|cmd|bat)$/i.test(path) || /^#!.*\b(?:ba|da|z|k)?sh\b/.test(text) ? text.replace(/^\s*#.*/gm, '') : '';
}
