import { programHeader } from '#cluster/setup/program.ts';
import { whyUnavailable } from '#protocols/program/availability.ts';
import { INSTANCES_MAX, DECIDING_PROGRAM, type ProgramTraits } from '#protocols/program/config.ts';
import { firstNameOf } from '#scenario/program.ts';
import type { ReadScenario } from '#scenario/parse.ts';
import { scenarioRun, type ScenarioRun } from '#scenario/start.ts';
import { UsageError } from '#session/terminal/options/values.ts';
import type { ParsedRunOptions } from '#session/terminal/run/definition.ts';
import { plainRun } from '#session/terminal/run/plan.ts';
import type { ProgramLaunch } from './launch.ts';
import { withoutHome } from '#util/system/home-folder.ts';

const NODES_DEFAULT = 3;

/** How a program is run, before a probe has shown its mode. */
export function programPlan(launch: ProgramLaunch, read: ReadScenario | null, seed: number, options: ParsedRunOptions) {
  const command = withoutHome(launch.command);
  const { clients } = options;
  const transport = options.transport ?? 'packets';
  const nodes = read?.nodes ?? options.nodes ?? NODES_DEFAULT;
  const firstName = options.firstName ?? (read === null ? 1 : firstNameOf(read));
  const runOf = (scenario: ReadScenario | null, traits: ProgramTraits): ScenarioRun =>
    scenario === null
      ? plainRun(
          programHeader({
            command,
            ...traits,
            firstName,
            transport,
            nodes,
            seed,
            ...(clients !== null && { clients }),
          }),
        )
      : scenarioRun({ ...scenario, config: { ...scenario.config, firstName } }, seed, { command, ...traits });
  return {
    cluster: { nodes, firstName },
    /** @throws UsageError if the program cannot run at the speed of `options` */
    started(traits: ProgramTraits): { readonly scenario: ScenarioRun; readonly speed: ParsedRunOptions['speed'] } {
      if (traits.instances !== undefined && clients)
        throw new UsageError(
          (flag) => `${flag('clients')}: a program that decides values has none, because its servers take the requests`,
        );
      const scenario = runOf(read, traits);
      const whyFixed = whyUnavailable(scenario.header, 'speed');
      if (whyFixed !== null && (options.speed ?? 1) !== 1)
        throw new UsageError((flag) => `${flag('speed')}: ${whyFixed}`);
      return { scenario, speed: whyFixed === null ? options.speed : 1 };
    },
    unstarted: (): ScenarioRun =>
      runOf(read && { ...read, commands: [], trace: undefined }, {
        mode: 'wall-clock',
        ...(read?.protocol === DECIDING_PROGRAM && { instances: INSTANCES_MAX }),
      }),
  };
}
