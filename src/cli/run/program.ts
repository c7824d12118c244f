import { programHeader } from '#engine/cluster/program.ts';
import { makeFolder } from '#host/make-folder.ts';
import { StartFailure } from '#host/program/probe.ts';
import { whyUnavailable } from '#protocols/program/availability.ts';
import type { ProgramMode } from '#protocols/program/config.ts';
import type { ReadScenario } from '#scenario/parse.ts';
import { firstNameOf } from '#scenario/program.ts';
import { scenarioRun, type ScenarioRun } from '#scenario/start.ts';
import { Refusal } from '#util/refusal.ts';
import { STDIO, UsageError } from '../argument-values.ts';
import { interruptSignal } from '../command.ts';
import { EXIT_INTERRUPTED, EXIT_PROGRAM } from '#launch/exit-codes.ts';
import { printable } from '#util/printable.ts';
import { printStderr } from '../program-stderr.ts';
import { noticesInto, withProgram, type ProgramLaunch } from '../program.ts';
import { driveProgram, failedStart } from './drive-program.ts';
import type { RunOptions } from './options.ts';
import { plainRun, play, type PlayOptions } from './play.ts';

const NODES_DEFAULT = 3;

/** How a program is run, before a probe has shown its mode. */
export function programPlan({ command }: ProgramLaunch, read: ReadScenario | null, seed: number, options: RunOptions) {
  const { clients } = options;
  const nodes = read?.nodes ?? options.nodes ?? NODES_DEFAULT;
  const firstName = options.firstName ?? (read === null ? 1 : firstNameOf(read));
  const runOf = (scenario: ReadScenario | null, mode: ProgramMode): ScenarioRun =>
    scenario === null
      ? plainRun(programHeader({ command, mode, firstName, nodes, seed, ...(clients !== null && { clients }) }))
      : scenarioRun({ ...scenario, config: { ...scenario.config, firstName } }, seed, { command, mode });
  return {
    cluster: { nodes, firstName },
    /** @throws UsageError if the program cannot run at the speed of `options` */
    started(mode: ProgramMode): { readonly scenario: ScenarioRun; readonly speed: RunOptions['speed'] } {
      const scenario = runOf(read, mode);
      const whyFixed = whyUnavailable(scenario.header, 'speed');
      if (whyFixed !== null && (options.speed ?? 1) !== 1) throw new UsageError(`--speed: ${whyFixed}`);
      return { scenario, speed: whyFixed === null ? options.speed : 1 };
    },
    unstarted: (): ScenarioRun => runOf(read && { ...read, commands: [] }, 'wall-clock'),
  };
}

export async function runProgram(
  launch: ProgramLaunch,
  read: ReadScenario | null,
  seed: number,
  options: PlayOptions,
): Promise<number> {
  const { stderr } = options;
  const plan = programPlan(launch, read, seed, options);
  const warned = [...options.warned];
  if (stderr !== null && stderr !== STDIO) await makeFolder(stderr);
  const signal = interruptSignal((options.until ?? read?.until) == null ? 0 : Infinity);
  try {
    return await withProgram(
      launch,
      { ...plan.cluster, signal },
      ({ mode, start }) => {
        const { scenario, speed } = plan.started(mode);
        return play(scenario, { ...options, speed, warned }, signal, (drive) =>
          driveProgram(drive, start, stderr === STDIO ? printStderr : undefined),
        );
      },
      noticesInto(warned),
    );
  } catch (error) {
    if (signal.aborted && error instanceof Refusal) return EXIT_INTERRUPTED;
    if (!(error instanceof StartFailure)) throw error;
    // --out and --json still produce their output if the program fails to start.
    if (options.out !== null || options.json) {
      await play(plan.unstarted(), options, signal, async (drive) => failedStart(drive, error.reason), false);
    }
    process.stderr.write(`synod: ${printable(error.message)}\n`);
    return EXIT_PROGRAM;
  }
}
