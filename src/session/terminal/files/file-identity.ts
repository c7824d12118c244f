import { fstatSync, realpathSync, statSync, type BigIntStats } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';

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
export function realPath(path: string): string {
  const absolute = resolve(path);
  let real = absolute;
  try {
    real = realpathSync.native(absolute);
  } catch {
    if (dirname(absolute) !== absolute) real = join(realPath(dirname(absolute)), basename(absolute));
  }
  return process.platform === 'linux' ? real : real.toLowerCase();
}
