import { SystemFailure } from '#util/system-failure.ts';
import { computerFailure, failureCodeIn, failureWithCode, LIVE_PAGE_COMMAND } from '#util/system/computer-failures.ts';
import { systemCode } from '#util/system/system-errors.ts';
import type { LevelStorage } from './level.ts';

let loading: Promise<typeof LevelStorage> | undefined;

/** Loads the storage, and with it LevelDB's binary. @throws SystemFailure if the binary does not load */
export function loadLevel(): Promise<typeof LevelStorage> {
  // A bundled module that has thrown once would next be taken for loaded.
  return (loading ??= import('./level.ts').then(
    (level) => level.LevelStorage,
    (error: unknown) => Promise.reject(levelFailure(error)),
  ));
}

export function levelFailure(error: unknown, system = `${process.platform} ${process.arch}`): SystemFailure {
  const what = "LevelDB's binary does not load on this computer";
  const known = computerFailure(error, what, 'read') ?? failureWithCode(failureCodeIn(String(error)), what, 'read');
  if (known !== null) return known;
  // Only the system's own refusal has a code, and a text worth reading.
  const why = systemCode(error) === '' ? 'none was found' : (error as Error).message.trim().split('\n')[0];
  const repair =
    system === 'win32 arm64'
      ? 'On Windows on Arm, install the x64 build of Node, and then Synod again.'
      : 'If a virus scanner blocked it, allow it, and install Synod again.';
  const remedy = `For a command, add --host inline. For the window, use the live page (${LIVE_PAGE_COMMAND}). ${repair}`;
  const reason = `${what} (${why})`;
  return new SystemFailure({ reason, remedy, forLibrary: `${reason}. Add host: 'inline'. ${repair}` });
}
