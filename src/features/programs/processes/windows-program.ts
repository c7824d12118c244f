import { delimiter, isAbsolute, join, resolve } from 'node:path';
import which from 'which';
import { variableOf } from './environment.ts';
import { headOf } from './file-head.ts';

/** PATHEXT also lists scripts such as .js, which only cmd.exe can start. */
const STARTABLE = /\.(?:exe|com|cmd|bat)$/i;
const BATCH_FILE = /\.(?:cmd|bat)$/i;

/**
 * Returns the absolute path of a program or batch file, trying the extensions of PATHEXT; null if there is none.
 * @param name a path relative to `cwd`, or a bare name on the PATH of `env`
 */
export function findProgram(name: string, cwd: string, env: NodeJS.ProcessEnv): string | null {
  // Given a bare name, `which` would look in the current folder first, and take a node.js there for Node.
  const folders = (variableOf(env, 'PATH') ?? '').split(delimiter).filter(Boolean);
  const paths = /[\\/]/.test(name)
    ? [resolve(cwd, name)]
    : folders.map((folder) => join(resolve(cwd, folder.replaceAll('"', '')), name));
  const pathExt = variableOf(env, 'PATHEXT') ?? '';
  for (const path of paths) {
    const found = which.sync(path, { pathExt, all: true, nothrow: true });
    const program = found?.find((file) => STARTABLE.test(file));
    if (program !== undefined) return program;
  }
  return null;
}

/** Returns the program or `#!` script that `name` stands for, or null if starting it is up to cmd.exe. */
export function directProgram(name: string, cwd: string, env: NodeJS.ProcessEnv): string | null {
  const program = findProgram(name, cwd, env);
  if (program !== null) return BATCH_FILE.test(program) ? null : program;
  return isAbsolute(name) && headOf(name, 2).toString() === '#!' ? name : null;
}
