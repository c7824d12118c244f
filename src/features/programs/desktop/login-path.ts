/** Loads the login shell's PATH. An app started from the macOS Finder otherwise misses Homebrew, nvm and pyenv. */
import { setTimeout as sleep } from 'node:timers/promises';

/** The timeout for the login shell, whose profile may wait for input forever. */
const SHELL_MS = 5000;

async function askShell(): Promise<string | undefined> {
  const { shellPath } = await import('shell-path');
  return Promise.race([shellPath(), sleep(SHELL_MS, undefined, { ref: false })]);
}

/** Puts the login shell's folders first in `env.PATH`. Leaves PATH alone if a terminal set it, or the shell fails. */
export async function adoptLoginPath(env = process.env, platform = process.platform, ask = askShell): Promise<void> {
  if (platform !== 'darwin' || env.TERM !== undefined) return;
  const login = await ask().catch(() => undefined);
  if (!login) return;
  const folders = `${login}:${env.PATH ?? ''}`.split(':').filter(Boolean);
  env.PATH = [...new Set(folders)].join(':');
}
