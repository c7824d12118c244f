import { randomInt } from 'node:crypto';
import { setImmediate as turn } from 'node:timers/promises';
import { kindOf } from '#cluster/run-file/kind.ts';
import { ComparedCluster } from '#features/experiments/compare/run/cluster.ts';
import { parseComparisonFile } from '#scenario/comparisons/comparison-file.ts';
import {
  reseeded,
  comparisonStartOf,
  startOfSaved,
  type ComparisonStart,
} from '#features/experiments/compare/run/start.ts';
import { sorted } from '#features/experiments/compare/columns.ts';
import { tableSvg } from '#features/experiments/compare/table.ts';
import { fileName } from '#util/system/file-name.ts';
import { makeFolder } from '#util/system/make-folder.ts';
import { parseComparison } from '#scenario/comparisons/comparison.ts';
import { RunJudge } from '#scenario/judge/run-judge.ts';
import { ScriptWarnings } from '#scenario/judge/script-warnings.ts';
import { writtenExpectations } from '#scenario/run-file.ts';
import { unrunCommands } from '#scenario/waiting.ts';
import { refusalText } from '#cluster/script/script.ts';
import manifest from '#package.json' with { type: 'json' };
import { interruptSignal } from '#session/terminal/command.ts';
import type { CompareOptions } from './options.ts';
import { runsCsv, runsJson, runsText, subjectText, type FinishedComparedRun } from './report.ts';
import { mergeRepeats, repeat } from './repeat.ts';
import { EXIT_INTERRUPTED } from '#session/launch/exit-codes.ts';
import { assertFileKind } from '#session/terminal/files/file-kind.ts';
import { printable } from '#util/printable.ts';
import { runResult, saveResults, type ResultFile } from '#session/terminal/files/result-files.ts';
import { reportWriterFor, saveOutput, printWarnings } from '#session/terminal/files/files.ts';
import { singleRunNotes, runRealityNotes } from '#features/experiments/compare/summary.ts';
import { chosenClusters } from '#features/experiments/compare/clusters.ts';
import { inputName, readInput } from '#session/terminal/files/input.ts';
import { exitCodeOf, strictExitCode } from '#session/terminal/run/conclude.ts';
import { followRunNames } from '#session/terminal/names.ts';
import { warn } from '#session/terminal/output.ts';

const SEED_COUNT = 2 ** 32;
/** Default end time, µs. */
const UNTIL_DEFAULT = 60_000_000;
/** Virtual time between checks for Ctrl+C, µs. */
const TURN_US = 1_000_000;

/** @throws ScenarioError if the file is not a comparison. */
export async function compare(options: CompareOptions): Promise<number> {
  if (options.merge) return mergeRepeats(options);
  const comparison = await read(options);
  followRunNames(comparison.starts[0]!.header, options.format !== 'text');
  for (const remark of comparison.remarks) process.stderr.write(`${printable(remark)}\n`);
  const until = options.until ?? comparison.until ?? UNTIL_DEFAULT;
  const signal = interruptSignal();
  return options.seeds > 1 ? repeat(comparison, until, options, signal) : once(comparison, until, options, signal);
}

async function read({
  file,
  seed,
  seeds,
  shard,
  resume,
  like,
  transport,
  until,
}: CompareOptions): Promise<ComparisonStart> {
  const [text, name] = [await readInput(file, 'scenario'), inputName(file)];
  assertFileKind(['scenario', 'comparison'], file, text);
  // Shards and resumed jobs must agree on the seeds.
  const fallback = shard === null && resume === null ? randomInt(SEED_COUNT) : 1;
  const chosen = chosenClusters(text, name, { like, transport, until });
  if (kindOf(text) !== 'comparison') {
    const start = comparisonStartOf(chosen ?? parseComparison(text, name, until), seed, fallback);
    const added = start.starts.filter(({ expected }) => chosen?.expects && expected === null);
    const remarks = added.map(({ title }) => `${title} is not among the file's clusters, so it ignores "expect".`);
    return { ...start, remarks: [...start.remarks, ...remarks] };
  }
  const opened = startOfSaved(parseComparisonFile(text, name), name);
  const saved = { ...opened, title: opened.title || name, until: opened.saved!.clusters[0]!.end.at };
  return seed === null && seeds === 1 ? saved : reseeded(saved, seed ?? saved.seed);
}

async function once(
  comparison: ComparisonStart,
  until: number,
  { format, sort, svg, out, strict }: CompareOptions,
  signal: AbortSignal,
): Promise<number> {
  if (out !== null) await makeFolder(out);
  const played: Omit<FinishedComparedRun, 'file'>[] = [];
  const files: ResultFile[] = [];
  for (const [index, start] of comparison.starts.entries()) {
    const run = new ComparedCluster(start);
    const verdict = follow(run);
    let saved = comparison.saved?.clusters[index];
    do {
      const next = Math.min(until, run.cluster.now + TURN_US);
      if (saved !== undefined && next >= saved.end.at) {
        run.replayToEnd(saved);
        saved = undefined;
      } else run.replayUntil(saved?.run.journal ?? [], next);
      await turn();
    } while (run.cluster.now < until && !signal.aborted);
    if (signal.aborted) break;
    const { title } = start;
    if (out !== null) files.push(resultOf(run, title, freeStem(title, files)));
    played.push({
      title,
      start,
      measured: run.measured(),
      periods: run.measures.periods(run.cluster.now),
      digest: run.cluster.digest,
      ...verdict(),
    });
  }
  const paths = out === null ? [] : await saveResults(out, files, warn);
  if (played.length < comparison.starts.length) return EXIT_INTERRUPTED;
  const runs = played.map((run, index) => ({ ...run, file: paths[index] ?? null }));
  const about = subjectText(comparison, until);
  if (svg !== null)
    await saveOutput(svg, tableSvg(sorted(runs, sort), about, singleRunNotes(comparison.starts, runs)), 'picture');
  const print = reportWriterFor(svg);
  if (format === 'csv') printWarnings(runRealityNotes(comparison.starts, runs));
  if (format === 'json') print(runsJson(comparison, until, runs, sort));
  else print(format === 'csv' ? runsCsv(runs, sort) : runsText(about, runs, sort));
  const warnings = runs.flatMap((run) => run.warnings.map((warning) => `${run.title}: ${warning}`));
  if (format !== 'json') printWarnings(warnings);
  const code = Math.max(...runs.map(({ exitCode }) => exitCode));
  return strict ? strictExitCode(code, [...comparison.remarks, ...warnings]) : code;
}

/** Follows a cluster from its start. The returned function judges it where it stands, as `synod run` would. */
function follow(run: ComparedCluster): () => Pick<FinishedComparedRun, 'expectations' | 'warnings' | 'exitCode'> {
  const { start, cluster, measures } = run;
  // Comparisons often carry a heavy load.
  const judge = new RunJudge(start.header, start.expected);
  const script = new ScriptWarnings(start.header);
  run.onEvent = (event) => {
    judge.take(event);
    script.take(event, measures.world);
  };
  return () => {
    const { scheduler, now } = cluster;
    judge.expectations.conclude(now);
    const { expectations, warnings } = judge.verdict();
    const unrun = unrunCommands(cluster.run(), scheduler.scriptProgress(), now);
    const exitCode = exitCodeOf({
      violated: measures.world.violations.length > 0,
      violationExpected: judge.expectsViolation,
      broken: expectations.some(({ state }) => state === 'broken'),
      // A shared expectation need not apply to every protocol, so that is only a warning.
      unevaluated: false,
    });
    const skipped = scheduler.refused.map(refusalText);
    return { expectations, exitCode, warnings: [...skipped, ...unrun.conditional, ...script.list(unrun), ...warnings] };
  };
}

function resultOf({ cluster, start }: ComparedCluster, title: string, stem: string): ResultFile {
  const { log, now } = cluster.scheduler;
  const end = { at: now, seq: log.seq };
  return runResult(stem, {
    title,
    app: manifest.version,
    run: cluster.run(),
    end,
    digest: log.digest,
    marks: [...log.marks],
    expect: writtenExpectations(start.expected),
  });
}

/** Returns an unused file name: titles that differ only in case or punctuation would otherwise collide. */
function freeStem(title: string, earlier: readonly ResultFile[]): string {
  for (let count = 1; ; count++) {
    const stem = `${fileName(title)}${count === 1 ? '' : `-${count}`}`;
    if (earlier.every((file) => file.stem !== stem)) return stem;
  }
}
