/** What a run will be, given its scenario and options. */
import type { RunHeader } from '#cluster/setup/run.ts';
import { completeNetwork } from '#cluster/network/settings.ts';
import { scenarioRun, type ScenarioRun } from '#scenario/start.ts';
import { expandFaultShorthands } from '#scenario/units.ts';
import { refitted } from '#cluster/setup/presets.ts';
import type { ReadScenario } from '#scenario/parse.ts';
import { challengeWarnings } from '#features/teaching/challenge/slips.ts';
import { defaultRun } from '#scenario/default-run.ts';
import { programHeader } from '#cluster/setup/program.ts';
import { whyUnavailable } from '#protocols/program/availability.ts';
import { INSTANCES_MAX, DECIDING_PROGRAM, type ProgramTraits } from '#protocols/program/config.ts';
import { firstNameOf } from '#scenario/program.ts';
import type { ParsedRunOptions } from './definition.ts';
import { UsageError } from '../options/values.ts';
import { flagOf } from '../options/declare.ts';
import type { ProgramLaunch } from '#features/programs/cli/launch.ts';

export function plainRun(header: RunHeader): ScenarioRun {
  return { title: '', header, until: null, expected: null, remarks: [], notes: [] };
}

export function withNetwork(scenario: ScenarioRun, { loss, latency }: ParsedRunOptions): ScenarioRun {
  const changes = expandFaultShorthands({ ...(loss !== null && { loss }), ...(latency !== null && { latency }) });
  const { header } = scenario;
  return { ...scenario, header: refitted(header, { ...header, network: completeNetwork(changes, header.network) }) };
}

export const SEED_COUNT = 2 ** 32;

/** @throws UsageError if an option is for programs */
export function builtInRun(read: ReadScenario | null, seed: number, options: ParsedRunOptions): ScenarioRun {
  const unfit = (['firstName', 'stderr', 'requireService', 'requireRecovery'] as const).find(
    (key) => options[key] !== null && options[key] !== false,
  );
  if (unfit !== undefined) throw new UsageError(`${flagOf(unfit)} needs --program`);
  if (read !== null) return scenarioRun(read, seed);
  const { header, title } = defaultRun(options, seed);
  return { ...plainRun(header), title };
}

/** Warns of the parts of a file that are for other commands than `run`. */
export function otherPartWarnings(scenario: ReadScenario, text: string, name: string): string[] {
  const sweep = scenario.sweep === undefined ? [] : [`${name}: its sweep was not run. Use synod sweep`];
  // The report itself says if the file's commands reach the goal.
  return [...challengeWarnings(scenario, text, name, true), ...sweep];
}

const NODES_DEFAULT = 3;

/** How a program is run, before a probe has shown its mode. */
export function programPlan(
  { command }: ProgramLaunch,
  read: ReadScenario | null,
  seed: number,
  options: ParsedRunOptions,
) {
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
          '--clients: a program that decides values has none, because its servers take the requests',
        );
      const scenario = runOf(read, traits);
      const whyFixed = whyUnavailable(scenario.header, 'speed');
      if (whyFixed !== null && (options.speed ?? 1) !== 1) throw new UsageError(`--speed: ${whyFixed}`);
      return { scenario, speed: whyFixed === null ? options.speed : 1 };
    },
    unstarted: (): ScenarioRun =>
      runOf(read && { ...read, commands: [], trace: undefined }, {
        mode: 'wall-clock',
        ...(read?.protocol === DECIDING_PROGRAM && { instances: INSTANCES_MAX }),
      }),
  };
}
