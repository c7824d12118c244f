import { setImmediate } from 'node:timers/promises';
import { isRunFile } from '#cluster/run-file/run-file.ts';
import type { ExploreRequest, Finding } from '#features/search/job.ts';
import { asTrace } from '#features/search/explore/as-trace.ts';
import { Exploration } from '#features/search/explore/explore-job.ts';
import { searchConclusion } from '#features/search/search-conclusion.ts';
import { Refusal } from '#util/refusal.ts';
import { whyUnavailable } from '#protocols/program/availability.ts';
import { openRunFile } from '#scenario/run-file.ts';
import manifest from '#package.json' with { type: 'json' };
import { UsageError } from '#session/terminal/options/values.ts';
import { selectBranch } from '#session/terminal/files/branch.ts';
import { readRun } from '#session/terminal/files/clusters.ts';
import { interruptSignal } from '#session/terminal/command.ts';
import { exitCodeFor } from '#session/launch/exit-codes.ts';
import { checksNotRun } from '#cluster/checks/not-run.ts';
import { chosenChecks } from '#cluster/setup/checks.ts';
import type { ExploreOptions } from './options.ts';
import { describeProgress, exploreHeadline, exploreSummary, exploreText, type SavedFindingPaths } from './report.ts';
import { write, warn } from '#session/terminal/output.ts';
import { saveFinding } from '#session/terminal/files/result-files.ts';
import { inputName } from '#session/terminal/files/input.ts';

/** Wall time between checks for Ctrl+C. */
const PIECE_MS = 30;
const PROGRESS_MS = 1000;

/** @throws UsageError or RunFileError if the options or the starting run are invalid. */
export async function explore(options: ExploreOptions): Promise<number> {
  const request = await requestOf(options);
  const exploration = startExploration(request);
  const run = request.from?.header ?? request;
  const signal = interruptSignal();
  const began = performance.now();
  if (!options.json)
    write(exploreHeadline({ ...options, request: { ...request, protocol: run.protocol } }, chosenChecks(run)));
  let lastProgressAt = began;
  const deadline = began + (options.seconds ?? Infinity) * 1000;
  while (!signal.aborted && performance.now() < deadline && advanceTimeSlice(exploration)) {
    // Yield so that Ctrl+C is handled.
    await setImmediate();
    if (performance.now() - lastProgressAt < PROGRESS_MS) continue;
    lastProgressAt = performance.now();
    process.stderr.write(`${describeProgress(exploration)}\n`);
  }
  const seconds = (performance.now() - began) / 1000;
  const { counterexample, complete, sometimes, progress, violatedBefore } = exploration;
  const violated = counterexample?.check ?? null;
  const ending = {
    violated,
    violatedBefore,
    complete,
    sometimes,
    distinct: progress.distinct,
    interrupted: signal.aborted,
  };
  const conclusion = searchConclusion(ending, options);
  const written =
    counterexample === null || options.out === null ? null : await save(options.out, counterexample.finding);
  const notRun = checksNotRun(run);
  const trace = counterexample && asTrace(counterexample.finding);
  write(
    options.json
      ? `${JSON.stringify({ ...exploreSummary(exploration, seconds, written, trace), ...(notRun.length > 0 && { checksNotRun: notRun }), conclusion })}\n`
      : `${exploreText(exploration, seconds, written, trace)}${conclusion.text}\n`,
  );
  return exitCodeFor(conclusion);
}

async function requestOf({ request, from, branch, cluster }: ExploreOptions): Promise<ExploreRequest> {
  if (from === null) return { ...request, from };
  const text = await readRun(from, cluster);
  if (!isRunFile(text)) throw new UsageError(`--from: ${from} is not a run file`);
  const { run, end } = selectBranch(openRunFile(text, inputName(from)), branch);
  const whyNot = whyUnavailable(run.header, 'search');
  if (whyNot !== null) throw new UsageError(`--from: ${whyNot}`);
  return { ...request, from: { ...run, end } };
}

function startExploration(request: ExploreRequest): Exploration {
  try {
    return new Exploration(request);
  } catch (error) {
    if (error instanceof Refusal) throw new UsageError(error.message);
    throw error;
  }
}

/** The result is false when the search is finished. */
function advanceTimeSlice(exploration: Exploration): boolean {
  const until = performance.now() + PIECE_MS;
  do {
    if (!exploration.advance()) return false;
  } while (performance.now() < until);
  return true;
}

function save(folder: string, { violation, run, end, scenario }: Finding): Promise<SavedFindingPaths> {
  const { protocol, mutant } = run.header;
  const name = [protocol, ...(mutant === undefined ? [] : [mutant]), violation.check].join('-');
  const title = `${violation.check} violated`;
  const file = { title, app: manifest.version, run, end, digest: null, marks: [], expect: null };
  return saveFinding(folder, name, file, scenario, warn);
}
