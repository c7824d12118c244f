import { programHeader } from '../../engine/cluster/program.ts';
import { makeFolder } from '../../host/make-folder.ts';
import { StartFailure } from '../../host/program/probe.ts';
import { whyUnavailable } from '../../protocols/program/availability.ts';
import type { ProgramMode } from '../../protocols/program/config.ts';
import type { ReadScenario } from '../../scenario/parse.ts';
import { firstNameOf } from '../../scenario/program.ts';
import { scenarioRun, type ScenarioRun } from '../../scenario/start.ts';
import { Refusal } from '../../util/refusal.ts';
import { STDIO, UsageError } from '../argument-values.ts';
import { interruptSignal } from '../command.ts';
import { EXIT_INTERRUPTED, EXIT_PROGRAM } from '../../launch/exit-codes.ts';
import { printable } from '../../util/printable.ts';
import { printStderr } from '../program-stderr.ts';
import { withProgram, type ProgramLaunch } from '../program.ts';
import { driveProgram, failedStart } from './drive-program.ts';
import type { RunOptions } from './options.ts';
import { plainRun, play } from './play.ts';

const NODES_DEFAULT = 3;

export async function runProgram(
  launch: ProgramLaunch,
  read: ReadScenario | null,
  seed: number,
  options: RunOptions,
): Promise<number> {
  const { command } = launch;
  const { clients, stderr } = options;
  const nodes = read?.nodes ?? options.nodes ?? NODES_DEFAULT;
  const firstName = options.firstName ?? (read === null ? 1 : firstNameOf(read));
  const runOf = (scenario: ReadScenario | null, mode: ProgramMode): ScenarioRun =>
    scenario === null
      ? plainRun(programHeader({ command, mode, firstName, nodes, seed, ...(clients !== null && { clients }) }))
      : scenarioRun({ ...scenario, config: { ...scenario.config, firstName } }, seed, { command, mode });
  if (stderr !== null && stderr !== STDIO) await makeFolder(stderr);
  const signal = interruptSignal((options.until ?? read?.until) == null ? 0 : Infinity);
  try {
    return await withProgram(launch, { nodes, firstName, signal }, ({ mode, start }) => {
      const scenario = runOf(read, mode);
      const whyFixed = whyUnavailable(scenario.header, 'speed');
      if (whyFixed !== null && (options.speed ?? 1) !== 1) throw new UsageError(`--speed: ${whyFixed}`);
      return play(scenario, whyFixed === null ? options : { ...options, speed: 1 }, signal, (drive) =>
        driveProgram(drive, start, stderr === STDIO ? printStderr : undefined),
      );
    });
  } catch (error) {
    if (signal.aborted && error instanceof Refusal) return EXIT_INTERRUPTED;
    if (!(error instanceof StartFailure)) throw error;
    // --out and --json still produce their output if the program fails to start.
    if (options.out !== null || options.json) {
      const scenario = runOf(read && { ...read, commands: [] }, 'wall-clock');
      await play(scenario, options, signal, async (drive) => failedStart(drive, error.reason), false);
    }
    process.stderr.write(`synod: ${printable(error.message)}\n`);
    return EXIT_PROGRAM;
  }
}
