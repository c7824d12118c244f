import { execFile } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, renameSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';

const run = promisify(execFile);

/** Unpacks Debian's packages into a folder, without their dependencies. Does nothing if the folder exists. */
export async function unpackPackages(packages: readonly string[], folder: string): Promise<void> {
  if (existsSync(folder)) return;
  mkdirSync(dirname(folder), { recursive: true });
  const cwd = mkdtempSync(join(dirname(folder), 'download-'));
  const download = () => run('apt-get', ['download', ...packages], { cwd });
  try {
    // The package lists may be missing or out of date.
    await download().catch(() => run('apt-get', ['update']).then(download));
    for (const file of readdirSync(cwd)) await run('dpkg-deb', ['--extract', file, 'unpacked'], { cwd });
    renameSync(join(cwd, 'unpacked'), folder);
  } finally {
    rmSync(cwd, { recursive: true, force: true });
  }
}
