/** Builds an earlier release from the repository's history, so that a bench can measure it in the same run. */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, renameSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { Refusal } from '#util/refusal.ts';

export const RELEASE = { version: '1.3.0', commit: '6c339bc66' };

/** Returns the folder of the built release. It stays in `out`, with the dependencies of its own time. */
export function builtRelease(): string {
  const folder = resolve('out', 'bench', RELEASE.version);
  if (!existsSync(folder)) extractTo(folder);
  // Its standard output would spoil that of --json.
  execFileSync(process.execPath, ['build/build.mjs'], { cwd: folder, stdio: ['ignore', 'ignore', 'inherit'] });
  return folder;
}

function extractTo(folder: string): void {
  const unfinished = `${folder}.part`;
  const archive = join(unfinished, 'source.tar');
  rmSync(unfinished, { recursive: true, force: true });
  mkdirSync(unfinished, { recursive: true });
  try {
    execFileSync('git', ['archive', '--output', archive, RELEASE.commit, '--', '.', ':!test'], { stdio: 'ignore' });
  } catch {
    throw new Refusal(
      `This checkout lacks commit ${RELEASE.commit}, which is Synod ${RELEASE.version}. Run git fetch --unshallow, and try again.`,
    );
  }
  execFileSync('tar', ['-xf', archive, '-C', unfinished]);
  rmSync(archive);
  renameSync(unfinished, folder);
}
