/** The input of `synod why` and `synod export`: a saved run, or a scenario that is played first. */
import { warningsBeforeRun } from '#scenario/expectations/expectations.ts';
import { placeOfStep } from '#cluster/world/place.ts';
import { kindOf } from '#cluster/run-file/kind.ts';
import type { RunPlace } from '#cluster/setup/run.ts';
import { selectBranch } from './branch.ts';
import { readRun } from './clusters.ts';
import { assertFileKind } from './file-kind.ts';
import { inputName, playScenario } from './input.ts';
import { UsageError } from '../options/values.ts';
import { parseScenario } from '#scenario/parse.ts';
import { openRunFile, type OpenedRun } from '#scenario/run-file.ts';
import { playedSteps } from '#cluster/inline/played-steps.ts';
import { finish } from '#cluster/inline/replay.ts';
import { plural } from '#util/plural.ts';
import { printWarnings, warnAboutYaml } from './files.ts';
import { shellWord } from '#util/shell-word.ts';

interface RunChoice {
  readonly file: string;
  readonly branch: string | null;
  readonly cluster: string | null;
}

/**
 * @param until the time up to which a scenario without an end is played, µs
 * @throws Refusal if the file cannot be read or played.
 */
export async function openPlayedRun({ file, branch, cluster }: RunChoice, until: number | null): Promise<OpenedRun> {
  const name = inputName(file);
  const text = await readRun(file, cluster);
  assertFileKind(['run', 'scenario'], file, text);
  const isScenario = (kindOf(text) ?? (/\.ya?ml$/i.test(file) ? 'scenario' : 'run')) === 'scenario';
  const opened = selectBranch(openRunFile(isScenario ? played(text, file, until) : text, name), branch);
  if (isScenario) printWarnings(impossibleStepWarnings(opened, file));
  return opened;
}

export function impossibleStepWarnings({ run, end }: Pick<OpenedRun, 'run' | 'end'>, file: string): string[] {
  const step = finish(playedSteps(run, end)).steps.findIndex(({ impossible }) => impossible) + 1;
  return step === 0
    ? []
    : [`${inputName(file)}: step ${step} is impossible, so the trace ends there. synod run ${file} says why`];
}

function played(text: string, file: string, until: number | null): string {
  const name = inputName(file);
  const scenario = parseScenario(text, name, null, {}, until === null ? null : until + 1);
  if (scenario.program !== undefined)
    throw new UsageError(`${name} runs a program; save its run first: synod run ${file} --out my.synod`);
  if (scenario.steps !== undefined)
    throw new UsageError(
      `${name} is a lesson. To hand it out as a live page: synod export ${shellWord(file)} --format page --out lesson.html. ` +
        'For anything else, save a run from it in the window first',
    );
  const end = scenario.until ?? (until === null ? null : until + 1);
  if (end === null) throw new UsageError(`${name} never ends; give it an end time, such as "until: 30 s"`);
  printWarnings([...warnAboutYaml(text, file, scenario.remarks), ...warningsBeforeRun(scenario.expect)]);
  return playScenario({ ...scenario, until: end });
}

/** Returns the place that `--step` names. @throws UsageError if the run has no such step. */
export function placeOfOption({ run, end }: OpenedRun, step: number, name: string): RunPlace {
  const record = finish(playedSteps(run, end));
  const { length } = record.steps;
  if (length === 0) throw new UsageError(`--step: ${name} has no steps played By hand; give a time instead`);
  if (step > length)
    throw new UsageError(`--step: ${name} has only ${plural(length, 'step')}; give a number from 0 to ${length}`);
  return placeOfStep(record, step) ?? end;
}
