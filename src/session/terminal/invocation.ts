import { existsSync } from 'node:fs';
import { basename, delimiter, join } from 'node:path';
import { shellWord } from '#util/shell-word.ts';

/** Returns the words that start Synod in the user's shell, from any folder. A checkout has no `synod` on the path. */
export function invocation(): string {
  const { argv, env, execPath, platform, versions } = process;
  const word = (text: string): string => shellWord(text, platform === 'win32');
  // npm adds its own folders to the path of the commands that it runs.
  const folders = (env.PATH ?? '').split(delimiter).filter((folder) => folder !== '' && basename(folder) !== '.bin');
  const isOnPath = (name: string): boolean =>
    folders.some((folder) => ['', '.cmd', '.exe'].some((ending) => existsSync(join(folder, name + ending))));
  if (env.npm_command !== 'exec' && isOnPath('synod')) return 'synod';
  if (versions.electron) return word(env.APPIMAGE ?? execPath);
  // Only the launcher can open the window.
  const launcher = join(__dirname, '..', '..', 'build', 'synod.mjs');
  return `${isOnPath('node') ? 'node' : word(execPath)} ${word(existsSync(launcher) ? launcher : argv[1]!)}`;
}
