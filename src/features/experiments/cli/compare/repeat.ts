import { repeatPlan } from '#features/experiments/compare/run/repeat.ts';
import type { ComparisonStart } from '#features/experiments/compare/run/start.ts';
import type { SeedResult } from '#features/experiments/compare/spread.ts';
import { mediansSvg } from '#features/experiments/compare/table.ts';
import { EXIT_INTERRUPTED, EXIT_OK, EXIT_VIOLATION } from '#session/launch/exit-codes.ts';
import { reportWriterFor, saveOutput, printWarnings } from '#session/terminal/files/files.ts';
import { loadResume, startForResume } from '#session/terminal/jobs/resume.ts';
import { runBatch, showCount } from '#session/terminal/jobs/run.ts';
import { runsShardFormat, runsShardJson } from '#session/terminal/jobs/runs-shard.ts';
import { rangeOf, readShards } from '#session/terminal/jobs/shards.ts';
import type { CompareOptions } from './options.ts';
import { repeatWarnings, seedJson, spreadsCsv, spreadsJson, spreadsText } from './report.ts';
import { summariseRepeats } from '#features/experiments/compare/summary.ts';
import { realityNotes } from '#cluster/checks/reality/text.ts';

type RepeatJob = ComparisonStart & { readonly until: number; readonly seeds: number };

const titlesOf = ({ starts }: RepeatJob): string[] => starts.map(({ title }) => title);

export async function repeat(
  comparison: ComparisonStart,
  until: number,
  options: CompareOptions,
  signal: AbortSignal,
): Promise<number> {
  const { seeds, shard, format, svg } = options;
  printWarnings(repeatWarnings(comparison.starts));
  const resume = await loadResume(options.resume);
  const starts = comparison.starts.map((start) => startForResume(resume, start));
  // Remarks are left out because they contain the file name, which may differ between shards.
  const job = { ...comparison, starts, remarks: [], until, seeds };
  const range = rangeOf(seeds, shard);
  const results: SeedResult[] = [];
  const plan = repeatPlan(starts, until, job.seed, range);
  const { outcome } = await runBatch(plan, { ...options, resume }, signal, ({ result }) => {
    results.push(result);
    if (format === 'json' && shard === null) reportWriterFor(svg)(seedJson(result, titlesOf(job)));
    else showCount(results.length, range.to - range.from, 'seeds');
  });
  return conclude(job, resume.engine, results, outcome, options);
}

export async function mergeRepeats(options: CompareOptions): Promise<number> {
  const shards = await readShards(runsShardFormat<RepeatJob, SeedResult>('compare'), options.files);
  const {
    engine,
    content: { job },
  } = shards[0]!;
  const results = shards.flatMap(({ content }) => content.results);
  if (options.format === 'json')
    for (const result of results) reportWriterFor(options.svg)(seedJson(result, titlesOf(job)));
  return conclude(job, engine!, results, true, options);
}

async function conclude(
  job: RepeatJob,
  engine: number,
  results: SeedResult[],
  complete: boolean,
  { format, shard, sort, svg }: CompareOptions,
): Promise<number> {
  const titles = titlesOf(job);
  const summary = summariseRepeats(job.starts, results);
  const about = `${job.title}: ${results.length} seeds from ${results[0]?.seed ?? job.seed}`;
  if (svg !== null) await saveOutput(svg, mediansSvg(titles, summary, about), 'picture');
  const print = reportWriterFor(svg);
  if (format === 'csv') printWarnings(titles.flatMap((title, i) => realityNotes(title, summary.reality[i])));
  if (format === 'text') print(spreadsText(about, titles, results.length, summary, sort));
  else if (format === 'csv') print(spreadsCsv(titles, summary.spreads));
  else if (shard === null) print(spreadsJson(job, job.until, results, summary, titles, complete));
  else print(runsShardJson('compare', engine, { shard, complete, job, results }));
  if (results.some(({ measured }) => measured.some(({ violations }) => violations > 0))) return EXIT_VIOLATION;
  return complete ? EXIT_OK : EXIT_INTERRUPTED;
}
