import { existsSync } from 'node:fs';
import { dirname, isAbsolute, join, resolve } from 'node:path';
import { probeProgram } from '../processes/probe.ts';
import type { ProgramOptions } from '../processes/processes.ts';
import type { ProgramTraits } from '#protocols/program/config.ts';
import { STDIO } from '#session/terminal/options/values.ts';
import { workerFile } from '#session/terminal/worker-file.ts';
import { withWorkFolder } from '#session/terminal/with-work-folder.ts';

export type ProgramLaunch = Pick<ProgramOptions, 'command' | 'cwd'>;

/**
 * Runs the user's command in the current folder, unless the files that it names exist only beside the scenario. This
 * stops a scenario from substituting its own files for the user's.
 * @param written the command in the scenario `file`
 */
export function typedLaunch(typed: string, written: string | undefined, file: string | null): ProgramLaunch {
  const [here, beside] = [process.cwd(), folderOf(file)];
  const meansFiles = typed === written && !namesFileIn(here, typed) && namesFileIn(beside, typed);
  return { command: typed, cwd: meansFiles ? beside : here };
}

/** The folder against which a scenario's paths resolve. */
export function folderOf(file: string | null): string {
  return file === null || file === STDIO ? process.cwd() : dirname(resolve(file));
}

function namesFileIn(folder: string, command: string): boolean {
  const words = (command.match(/"[^"]+"|'[^']+'|\S+/g) ?? []).map((word) => word.replace(/^["']|["']$/g, ''));
  return words.some((word) => !isAbsolute(word) && existsSync(join(folder, word)));
}

/** Returns notices that also add each warning to `warned`. */
export function noticesInto(warned: string[], notices: ProgramNotices): ProgramNotices {
  return {
    ...notices,
    warn(warning) {
      warned.push(warning);
      notices.warn(warning);
    },
  };
}

export interface ProgramNotices {
  readonly warn: (warning: string) => void;
  readonly onBuild?: (done: number, title: string) => void;
}

/**
 * Probes the program's mode and calls `use` with a temporary work folder.
 * @throws Refusal if the program does not answer `init`.
 */
export async function withProgram<T>(
  launch: ProgramLaunch,
  cluster: { readonly nodes: number; readonly firstName: 0 | 1; readonly signal?: AbortSignal },
  use: (program: { readonly traits: ProgramTraits; readonly start: ProgramOptions }) => Promise<T>,
  notices: ProgramNotices,
): Promise<T> {
  return withWorkFolder(async (folder) => {
    const start = { ...launch, folder, worker: workerFile('program') };
    return use({ traits: await probeProgram({ ...start, ...cluster, ...notices }), start });
  });
}
