import { printableLine } from '#util/printable.ts';
import { clearProgress, showProgress } from '#session/terminal/jobs/run.ts';
import type { ProgramNotices } from './launch.ts';

export const printedNotices: ProgramNotices = { warn, onBuild };

function warn(warning: string): void {
  process.stderr.write(`synod: warning: ${printableLine(warning)}\n`);
}

function onBuild(done: number, title: string): void {
  if (done === 0) process.stderr.write(`${printableLine(title)}…\n`);
  else if (done === 1) clearProgress();
  else showProgress(`${Math.floor(100 * done)} % (only the first build compiles the standard library)`);
}
