import { posix, win32 } from 'node:path';

const SEARCH_PATHS = ['PATH', 'PYTHONPATH', 'CLASSPATH'];

/**
 * Returns the environment in which programs, Python modules and Java classes in `cwd` are found by name.
 * On Windows, read it with `variableOf`.
 */
export function environmentFor(
  cwd: string,
  inherited = process.env,
  windows = process.platform === 'win32',
): NodeJS.ProcessEnv {
  const env: NodeJS.ProcessEnv = { ...inherited, SYNOD_PROGRAM_DIR: cwd };
  const { delimiter, resolve } = windows ? win32 : posix;
  for (const name of SEARCH_PATHS) {
    const key = keyOf(env, name, windows);
    const entries = (env[key] ?? '').split(delimiter).filter(Boolean);
    const anchored = entries.map((entry) => (/^[\w.](?!:)/.test(entry) ? resolve(cwd, entry) : entry));
    env[key] = [...anchored, cwd].join(delimiter);
  }
  // Synod reads and writes UTF-8. Python would use the system's code page on pipes.
  env[keyOf(env, 'PYTHONUTF8', windows)] ??= '1';
  return env;
}

/** Reads a variable as Windows does, in any case. A worker's `process.env` is case-sensitive, and so is a copy. */
export function variableOf(env: NodeJS.ProcessEnv, name: string): string | undefined {
  return env[keyOf(env, name, true)];
}

function keyOf(env: NodeJS.ProcessEnv, name: string, windows: boolean): string {
  return (windows && Object.keys(env).find((key) => key.toUpperCase() === name)) || name;
}
