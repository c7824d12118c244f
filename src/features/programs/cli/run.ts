import { makeFolder } from '#util/system/make-folder.ts';
import { StartFailure } from '../processes/probe.ts';
import type { ReadScenario } from '#scenario/parse.ts';
import { Refusal } from '#util/refusal.ts';
import { STDIO } from '#session/terminal/options/values.ts';
import { interruptSignal } from '#session/terminal/command.ts';
import { EXIT_INTERRUPTED, EXIT_PROGRAM } from '#session/launch/exit-codes.ts';
import { printable } from '#util/printable.ts';
import { noticesInto, withProgram } from './launch.ts';
import { driveProgram, failedStart } from './drive.ts';
import { play, type PlayOptions } from '#session/terminal/run/play.ts';
import { printedNotices } from './notices.ts';
import { programPlan } from './plan.ts';
import { consentedLaunch } from './consent.ts';
import { filesNamedBy } from '../processes/shell-command.ts';
import { withUntil } from '#scenario/trace/trace.ts';
import { guardOutputs } from '#session/terminal/files/output-guard.ts';
import { printStderr } from '#session/terminal/program/stderr.ts';

/** Returns the exit code, or null if neither the scenario nor the options name a program. */
export async function runProgram(
  given: ReadScenario | null,
  seed: number,
  options: PlayOptions,
): Promise<number | null> {
  const launch = await consentedLaunch(options.program, given?.program, options.file);
  if (launch === null) return null;
  guardOutputs(options, filesNamedBy(launch.command, launch.cwd));
  const read = given && withUntil(given, options.until);
  const { stderr } = options;
  const plan = programPlan(launch, read, seed, options);
  const warned = [...options.warned];
  if (stderr !== null && stderr !== STDIO) await makeFolder(stderr);
  const signal = interruptSignal((options.until ?? read?.until) == null ? 0 : Infinity);
  try {
    return await withProgram(
      launch,
      { ...plan.cluster, signal },
      ({ traits, start }) => {
        const { scenario, speed } = plan.started(traits);
        return play(scenario, { ...options, speed, warned }, signal, (drive) =>
          driveProgram(drive, start, stderr === STDIO ? printStderr : undefined),
        );
      },
      noticesInto(warned, printedNotices),
    );
  } catch (error) {
    if (signal.aborted && error instanceof Refusal) return EXIT_INTERRUPTED;
    if (!(error instanceof StartFailure)) throw error;
    // --out and --json still produce their output if the program fails to start.
    if (options.out !== null || options.json) {
      await play(plan.unstarted(), options, signal, async (drive) => failedStart(drive, error.failure), false);
    }
    process.stderr.write(`synod: ${printable(error.message)}\n`);
    return EXIT_PROGRAM;
  }
}
