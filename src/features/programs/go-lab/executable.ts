/** Where a lab's build is kept. */
import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { cacheFolder } from '#util/system/cache-folder.ts';
import { shellWord } from '#util/shell-word.ts';
import { goLabOf, NO_SNAPSHOTS, type GoLab } from '#protocols/program/go-lab/command.ts';
import { commandWithHome, pathWithHome } from '#util/system/home-folder.ts';

const WINDOWS = process.platform === 'win32';

/** The path depends only on the command, so that every thread finds the latest build. */
export function executableOf({ folder, wantsWallClock }: GoLab, cwd: string): string {
  const name = createHash('sha256')
    .update(resolve(cwd, pathWithHome(folder)))
    .digest('hex')
    .slice(0, 16);
  return join(cacheFolder(), 'go-lab', `${name}${wantsWallClock ? '-wall-clock' : ''}${WINDOWS ? '.exe' : ''}`);
}

export function isUnbuilt(command: string, cwd: string): boolean {
  const lab = goLabOf(command);
  return lab !== null && !existsSync(executableOf(lab, cwd));
}

/** Returns the line for the shell: a lab's executable, or any other command with its `~` expanded. */
export function runnableCommand(command: string, cwd: string): string {
  const lab = goLabOf(command);
  if (lab === null) return commandWithHome(command);
  return shellWord(executableOf(lab, cwd), WINDOWS) + (lab.takesSnapshots ? '' : ` ${NO_SNAPSHOTS}`);
}
