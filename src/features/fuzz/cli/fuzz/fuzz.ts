import { PROGRAM_NODES_DEFAULT } from '#features/fuzz/program/sample.ts';
import type { Finding, JobUpdate } from '#features/search/job.ts';
import type { FuzzRequest } from '../../job.ts';
import { fuzzConclusion } from '#features/fuzz/fuzz-conclusion.ts';
import { planOf } from '#features/fuzz/plan.ts';
import { makeFolder } from '#util/system/make-folder.ts';
import { mutants, mutantsOf } from '#protocols/kits.ts';
import { whyUnavailable } from '#protocols/program/availability.ts';
import { Refusal } from '#util/refusal.ts';
import { interruptSignal } from '#session/terminal/command.ts';
import { EXIT_OK, exitCodeFor } from '#session/launch/exit-codes.ts';
import { assertChecksApply, type FuzzOptions, type ListMutantsOptions, type MergeOptions } from './options.ts';
import {
  describeFinding,
  describeProgress,
  describeSummary,
  endingOf,
  findingLine,
  nextSteps,
  summaryOf,
  type FuzzFinding,
  type FuzzSummary,
} from './report.ts';
import { fuzzShards, mergedSummary, optionsForResume, shardRequestOf } from './shard.ts';
import { warn, write } from '#session/terminal/output.ts';
import { withTraits } from '../faults.ts';
import { withProgram } from '#features/programs/cli/launch.ts';
import { loadResume, type Resume } from '#session/terminal/jobs/resume.ts';
import { readShards } from '#session/terminal/jobs/shards.ts';
import { clearProgress, runBatch, showProgress } from '#session/terminal/jobs/run.ts';
import { FindingFiles } from '../finding-files.ts';
import { findingNotices } from './finding-notices.ts';
import { printedNotices } from '#features/programs/cli/notices.ts';

export async function fuzz(given: FuzzOptions): Promise<number> {
  const resume = await loadResume(given.resume);
  const options = optionsForResume(resume, given);
  if (options.plan !== given.plan) warn(`${resume.folder} keeps the plan ${options.plan}, with which it was begun.`);
  const [request, signal] = [{ ...shardRequestOf(options), engine: resume.engine }, interruptSignal()];
  const { program, protocol, nodes = PROGRAM_NODES_DEFAULT } = request;
  if (program === undefined) return runAll(options, request, resume, signal);
  const launch = { command: program.command, cwd: process.cwd() };
  return withProgram(
    launch,
    { nodes, firstName: program.firstName, signal },
    ({ traits, start }) => {
      const why = whyUnavailable({ protocol, config: traits }, 'fuzz');
      if (why !== null) throw new Refusal(`${program.command}: ${why}. synod test gives it timed random faults`);
      const target = withTraits(program, traits, options.without);
      assertChecksApply(target, request.only);
      return runAll({ ...options, program: target }, { ...request, program: target, launch: start }, resume, signal);
    },
    printedNotices,
  );
}

async function runAll(
  options: FuzzOptions,
  request: FuzzRequest,
  resume: Resume,
  signal: AbortSignal,
): Promise<number> {
  const { out, json } = options;
  if (out !== null) await makeFolder(out);
  const begun = performance.now();
  const lines: FuzzFinding[] = [];
  /** Serialises the saving of findings. */
  let saved = Promise.resolve();
  const files = new FindingFiles(out, process.cwd(), findingNotices);
  const report = async (finding: Finding): Promise<void> => {
    const kept = await files.save(finding);
    const line = findingLine(options, finding, kept.file, kept.scenario);
    lines.push(line);
    clearProgress();
    write(
      json
        ? `${JSON.stringify({ type: 'finding', ...line })}\n`
        : describeFinding(finding.run.header.protocol, line) + nextSteps(options, kept),
    );
    if (kept.problem !== null) warn(kept.problem);
  };
  const onNews = (news: JobUpdate): void => {
    if (news.type === 'progress') showProgress(describeProgress(news.progress));
    else if (news.type === 'draft') files.keepDraft(news);
    else saved = saved.then(() => report(news.finding));
  };
  // Leave the engine version out of the keys in the `--resume` journal, so that they match the keys that engine 5
  // wrote. All results in a resume folder have the same engine version anyway.
  const identify = (piece: unknown): unknown => ({ ...(piece as FuzzRequest), engine: undefined });
  const { outcome, resumed } = await runBatch(planOf(request), { ...options, resume, identify }, signal, onNews);
  await saved;
  if (files.latest !== null) await report(files.latest);
  const seconds = (performance.now() - begun) / 1000;
  return conclude(
    {
      ...summaryOf(options, outcome, lines, seconds),
      ...(resumed && { resumed }),
      ...(options.shard && { engine: resume.engine }),
    },
    options,
    signal.aborted,
  );
}

/** @throws Refusal if a file is unreadable or the files are not the shards of one job. */
export async function mergeShards(options: MergeOptions): Promise<number> {
  const shards = await readShards(fuzzShards, options.files);
  return conclude(mergedSummary(shards.map(({ content }) => content)), options, false);
}

export function listMutants({ protocol, json }: ListMutantsOptions): number {
  const list = protocol === null ? mutants : mutantsOf(protocol);
  const told = list.map(({ name, protocol: of, meaning, control = false }) => ({
    name,
    protocol: of,
    meaning,
    control,
  }));
  const lines = told.map(
    (one) => `${one.protocol.padEnd(11)}${one.name.padEnd(27)} ${one.control ? 'harmless: ' : ''}${one.meaning}\n`,
  );
  write(json ? `${JSON.stringify(told)}\n` : lines.join(''));
  return EXIT_OK;
}

function conclude(summary: FuzzSummary, { json, demands }: FuzzOptions | MergeOptions, interrupted: boolean): number {
  const conclusion = fuzzConclusion({ ...endingOf(summary), interrupted }, demands);
  write(json ? `${JSON.stringify({ ...summary, conclusion })}\n` : `${describeSummary(summary)}${conclusion.text}\n`);
  return exitCodeFor(conclusion);
}
