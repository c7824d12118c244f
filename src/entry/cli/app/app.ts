/** This command checks the arguments before Electron is fetched; build/app.mjs then opens the window. */
import { existsSync } from 'node:fs';
import { isAbsolute } from 'node:path';
import { UsageError } from '#session/terminal/options/values.ts';
import { flagOf } from '#session/terminal/options/declare.ts';
import { EXIT_OK } from '#session/launch/exit-codes.ts';
import { fileOrStory } from '#session/launch/file-or-story.ts';
import type { AppOptions } from './options.ts';

/** The arguments for Electron; null if no window should open. */
export let windowArguments: readonly string[] | null = null;

export function app({ file, values }: AppOptions): number {
  const options = Object.entries(values).flatMap(([key, value]) =>
    value === null ? [] : [flagOf(key), String(value)],
  );
  windowArguments = file === undefined ? options : [locate(file), ...options];
  return EXIT_OK;
}

function locate(file: string): string {
  // npm runs scripts in the package's folder; INIT_CWD is the user's working directory.
  const found = fileOrStory(file, process.env.INIT_CWD ?? '.');
  if (isAbsolute(found) && !existsSync(found)) throw new UsageError(`no such file: ${found}`);
  return found;
}
