/** What a run will be, given its scenario and options. */
import type { RunHeader } from '#cluster/setup/run.ts';
import { completeNetwork } from '#cluster/network/settings.ts';
import { scenarioRun, type ScenarioRun } from '#scenario/start.ts';
import { expandFaultShorthands } from '#scenario/units.ts';
import { refitted } from '#cluster/setup/presets.ts';
import type { ReadScenario } from '#scenario/parse.ts';
import { defaultRun } from '#scenario/default-run.ts';
import type { ParsedRunOptions } from './definition.ts';
import { UsageError } from '../options/values.ts';
import { kebabCase } from '#util/spelling.ts';
import { remarksBeside } from '#scenario/warnings/idle-faults.ts';

export function plainRun(header: RunHeader): ScenarioRun {
  return { title: '', header, until: null, expected: null, remarks: [], notes: [] };
}

export function withNetwork(scenario: ScenarioRun, { loss, latency }: ParsedRunOptions): ScenarioRun {
  const changes = expandFaultShorthands({ ...(loss !== null && { loss }), ...(latency !== null && { latency }) });
  const { header } = scenario;
  return {
    ...scenario,
    header: refitted(header, { ...header, network: completeNetwork(changes, header.network) }),
    remarks: remarksBeside(scenario, Object.keys(changes)),
  };
}

export const SEED_COUNT = 2 ** 32;

/** @throws UsageError if an option is for programs */
export function builtInRun(read: ReadScenario | null, seed: number, options: ParsedRunOptions): ScenarioRun {
  const unfit = (['firstName', 'stderr', 'requireRecovery'] as const).find(
    (key) => options[key] !== null && options[key] !== false,
  );
  if (unfit !== undefined) throw new UsageError((flag) => `${flag(kebabCase(unfit))} needs ${flag('program')}`);
  if (read !== null) return scenarioRun(read, seed);
  const { header, title } = defaultRun(options, seed);
  return { ...plainRun(header), title };
}

/** @param text the file, in which the warnings find their lines; `null` if the user has seen no lines */
export type ScenarioWarnings = (
  scenario: ReadScenario,
  text: string | null,
  name: string,
  mayBeSolution: boolean,
) => string[];

/** Warns of the parts of a file that are for other commands than `run`. */
export function otherPartWarnings(
  scenario: ReadScenario,
  text: string | null,
  name: string,
  challengeWarnings: ScenarioWarnings,
): string[] {
  const sweep = scenario.sweep === undefined ? [] : [`${name}: its sweep was not run. Use synod sweep`];
  // The report itself says if the file's commands reach the goal.
  return [...challengeWarnings(scenario, text, name, true), ...sweep];
}
