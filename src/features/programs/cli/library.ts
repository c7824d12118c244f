import { resolve } from 'node:path';
import type { ReadScenario } from '#scenario/parse.ts';
import type { ScenarioRun } from '#scenario/start.ts';
import type { DriveRequest, DriveResult } from '#session/terminal/drive/drive.ts';
import type { ParsedRunOptions } from '#session/terminal/run/definition.ts';
import { Refusal } from '#util/refusal.ts';
import { makeFolder } from '#util/system/make-folder.ts';
import { StartFailure } from '../processes/probe.ts';
import { filesNamedBy } from '../processes/shell-command.ts';
import { driveProgram, failedStart } from './drive.ts';
import { typedLaunch, withProgram, type ProgramLaunch } from './launch.ts';
import { programPlan } from './plan.ts';

type Play<Result> = (
  scenario: ScenarioRun,
  speed: ParsedRunOptions['speed'],
  drive: (request: DriveRequest) => Promise<DriveResult>,
) => Promise<Result>;

interface RunnableProgram {
  /** The files that its command names, which no output may replace. */
  readonly files: readonly string[];
  run<Result>(seed: number, play: Play<Result>, signal: AbortSignal, warn: (warning: string) => void): Promise<Result>;
}

/** What programs add to the library. */
export const programs = { programFor };

/** Returns null for a run of a built-in protocol. @throws Refusal if only the scenario names the program */
function programFor(
  read: ReadScenario | null,
  request: ParsedRunOptions,
  cwd: string | undefined,
): RunnableProgram | null {
  const launch = launchOf(request, read?.program, cwd);
  if (launch === null) return null;
  return {
    files: filesNamedBy(launch.command, launch.cwd),
    async run(seed, play, signal, warn) {
      const plan = programPlan(launch, read, seed, request);
      if (request.stderr !== null) await makeFolder(request.stderr);
      try {
        return await withProgram(
          launch,
          { ...plan.cluster, signal },
          ({ traits, start }) => {
            const { scenario, speed } = plan.started(traits);
            return play(scenario, speed, (drive) => driveProgram(drive, start));
          },
          { warn },
        );
      } catch (error) {
        signal.throwIfAborted();
        if (!(error instanceof StartFailure)) throw error;
        warn(error.message);
        return play(plan.unstarted(), 1, async (drive) => failedStart(drive, error.failure));
      }
    },
  };
}

/** @param written the scenario's own program, which is never started unasked */
function launchOf(
  { program, file }: ParsedRunOptions,
  written: string | undefined,
  cwd: string | undefined,
): ProgramLaunch | null {
  if (program !== null)
    return cwd === undefined ? typedLaunch(program, written, file) : { command: program, cwd: resolve(cwd) };
  if (written !== undefined)
    throw new Refusal(
      `the scenario wants to run ${JSON.stringify(written)}. If you trust it, pass it as the option program`,
    );
  if (cwd !== undefined) throw new Refusal('cwd needs program');
  return null;
}
