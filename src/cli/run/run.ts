import { randomInt } from 'node:crypto';
import { checkTarget, WriteError } from '#host/write-file.ts';
import { parseScenario, type ReadScenario } from '#scenario/parse.ts';
import { scenarioRun, type ScenarioRun } from '#scenario/start.ts';
import { withUntil } from '#scenario/trace.ts';
import { challengeWarnings } from '#teaching/challenge/slips.ts';
import { STDIO, UsageError } from '../argument-values.ts';
import { interruptSignal, UNSEEN_MS } from '../command.ts';
import { flagOf } from '../declare.ts';
import { inputName, printWarnings, readInput, warnAboutYaml } from '../files.ts';
import { driveInline } from '../inline.ts';
import { assertFileKind } from '../file-kind.ts';
import { guardOutputs } from '../output-guard.ts';
import { consentedLaunch } from '../program.ts';
import { driveThreads } from '../threads.ts';
import { runLesson } from './lesson.ts';
import type { RunOptions } from './options.ts';
import { plainRun, play } from './play.ts';
import { runProgram } from './program.ts';
import { defaultRun } from '#scenario/default-run.ts';

export const SEED_COUNT = 2 ** 32;

/** @throws UsageError, ScenarioError or RunFileError if the input is invalid. */
export async function run(given: RunOptions): Promise<number> {
  const read = given.file === null ? null : await readScenario(given.file, given);
  const options = { ...given, warned: read?.warned ?? [] };
  if (read?.lesson !== undefined) {
    printWarnings(read.remarks);
    return runLesson(read.title, read.lesson, inputName(options.file!), {
      ...options,
      warned: [...read.warned, ...read.remarks],
    });
  }
  if (options.out !== null && options.out !== STDIO) await checkWritable(options.out);
  const seed = options.seed ?? randomInt(SEED_COUNT);
  const launch = await consentedLaunch(options.program, read?.program, options.file);
  if (launch !== null) {
    guardOutputs(given, launch);
    return runProgram(launch, read, seed, options);
  }
  const scenario = builtInRun(read && withUntil(read, options.until), seed, options);
  const mayFail = read !== null || scenario.header.mutant !== undefined;
  const signal = interruptSignal((options.until ?? scenario.until) === null ? 0 : mayFail ? Infinity : UNSEEN_MS);
  return play(scenario, options, signal, options.host === 'inline' ? driveInline : driveThreads);
}

/** @throws UsageError if an option is for programs */
export function builtInRun(read: ReadScenario | null, seed: number, options: RunOptions): ScenarioRun {
  const unfit = (['firstName', 'stderr', 'requireService', 'requireRecovery'] as const).find(
    (key) => options[key] !== null && options[key] !== false,
  );
  if (unfit !== undefined) throw new UsageError(`${flagOf(unfit)} needs --program`);
  return read === null ? plainRun(defaultRun(options, seed).header) : scenarioRun(read, seed);
}

/** Warns of the parts of a file that are for other commands than `run`. */
export function otherPartWarnings(scenario: ReadScenario, text: string, name: string): string[] {
  const sweep = scenario.sweep === undefined ? [] : [`${name}: its sweep was not run. Use synod sweep`];
  // The report itself says if the file's commands reach the goal.
  return [...challengeWarnings(scenario, text, name, true), ...sweep];
}

/** `warned` is what has gone to standard error. */
async function readScenario(
  file: string,
  { program, seed, transport }: RunOptions,
): Promise<ReadScenario & { readonly warned: readonly string[] }> {
  const text = await readInput(file, 'scenario');
  assertFileKind(['scenario'], file, text);
  const scenario = parseScenario(text, inputName(file), program, transport === null ? {} : { transport });
  const remarks = warnAboutYaml(text, file, scenario.remarks);
  const others = otherPartWarnings(scenario, text, inputName(file));
  printWarnings(others);
  const warned = [...scenario.remarks.filter((remark) => !remarks.includes(remark)), ...others];
  return { ...scenario, remarks, warned, ...(seed !== null && { seed }) };
}

/** This check makes a long run fail before it starts if its output cannot be saved. */
export async function checkWritable(path: string): Promise<void> {
  try {
    await checkTarget(path);
  } catch (error) {
    throw error instanceof WriteError ? new UsageError(`--out: ${error.message}`) : error;
  }
}
