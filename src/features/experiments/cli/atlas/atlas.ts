import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { exampleOf, isAt, cellKeysOf, type AtlasCell } from '#features/experiments/atlas/atlas.ts';
import { atlasPlan, examplePlan } from '#features/experiments/atlas/job.ts';
import { removeFile } from '#util/system/busy-files.ts';
import { makeFolder } from '#util/system/make-folder.ts';
import { saveRunFile } from '#session/files/run-file.ts';
import { saveFile } from '#session/terminal/files/save-file.ts';
import manifest from '#package.json' with { type: 'json' };
import { addToAtlas, POSTERS, savedAtlas } from './folder.ts';
import type { AtlasMergeOptions, AtlasOptions } from './options.ts';
import { posterOf } from './poster.ts';
import {
  atlasShards,
  atlasSummary,
  describeAtlas,
  mergedAtlas,
  atlasParametersOf,
  type AtlasSummary,
} from './report.ts';
import { interruptSignal } from '#session/terminal/command.ts';
import { decide } from '#scenario/judge/verdict.ts';
import { exitCodeFor } from '#session/launch/exit-codes.ts';
import { write } from '#session/terminal/output.ts';
import { journalPath, loadResume } from '#session/terminal/jobs/resume.ts';
import { readShards } from '#session/terminal/jobs/shards.ts';
import { runBatch, showCount } from '#session/terminal/jobs/run.ts';

/**
 * The name of the progress file in the `--out` folder that holds finished cells until they are saved to atlas.json. It
 * is not used if `--resume` is given.
 */
const UNSAVED = 'unsaved-cells';

export async function atlas(options: AtlasOptions): Promise<number> {
  const { shard, out, threads, json } = options;
  const saved = out === null ? null : await savedAtlas(out);
  const resume = await loadResume(options.resume, saved && { name: saved.name, engine: saved.content.engine });
  const question = { ...options.question, engine: resume.engine };
  // Write atlas.json before the first run, so that no other atlas can use the folder.
  const cells: AtlasCell[] = out === null ? [] : [...(await addToAtlas(out, atlasSummary(question, [], shard))).cells];
  const missing = cellKeysOf(question, shard ?? undefined).filter((place) => !cells.some(isAt(place)));
  const journal = resume.folder === null ? { type: UNSAVED, resume: { ...resume, folder: out } } : { resume };
  const signal = interruptSignal();
  if (missing.length > 0)
    await runBatch(atlasPlan(question, missing), { ...options, ...journal }, signal, ({ index, result }) => {
      cells.push(result);
      showCount(index + 1, missing.length, 'cells');
    });
  let summary = atlasSummary(question, cells, shard);
  if (out !== null) {
    summary = await addToAtlas(out, summary);
    await removeFile(journalPath(out, UNSAVED, shard));
  }
  return conclude(summary, { out, threads, json, signal });
}

/** @throws Refusal if a file is unreadable or the files are not the shards of one atlas. */
export async function mergeAtlas({ files, out, threads, json }: AtlasMergeOptions): Promise<number> {
  const merged = mergedAtlas((await readShards(atlasShards, files)).map(({ content }) => content));
  if (out !== null) await addToAtlas(out, merged);
  return conclude(merged, { out, threads, json, signal: interruptSignal() });
}

interface Ending extends Pick<AtlasOptions, 'out' | 'threads' | 'json'> {
  readonly signal: AbortSignal;
}

async function conclude(summary: AtlasSummary, { out, threads, json, signal }: Ending): Promise<number> {
  let { complete } = summary;
  let poster: string | null = null;
  if (out !== null && complete && summary.shard === null) {
    complete = await saveRuns(summary, out, threads, signal);
    if (complete) await savePoster(summary, (poster = out));
  }
  const gaps = complete ? [] : [{ text: summary.complete ? 'the poster was not saved' : 'some cells were not played' }];
  const conclusion = decide(
    { gaps, interrupted: !complete },
    {},
    'every cell was played. The atlas measures progress, not safety',
  );
  // The JSON is the same as atlas.json, which holds only results.
  write(json ? `${JSON.stringify(summary)}\n` : `${describeAtlas(summary, poster)}${conclusion.text}\n`);
  return exitCodeFor(conclusion);
}

/** The result is false if saving was interrupted. */
async function saveRuns(summary: AtlasSummary, out: string, threads: number, signal: AbortSignal): Promise<boolean> {
  const question = atlasParametersOf(summary);
  await makeFolder(join(out, 'runs'));
  const missing = summary.cells
    .map((cell) => exampleOf(question, cell))
    .filter(({ file }) => !existsSync(join(out, file)));
  const saves: Promise<void>[] = [];
  await runBatch(examplePlan(missing, manifest.version), { type: 'atlas', threads }, signal, ({ index, result }) => {
    const save = saveRunFile(join(out, missing[index]!.file), result);
    // Write errors are rethrown by `Promise.all` below.
    save.catch(() => {});
    saves.push(save);
    showCount(saves.length, missing.length, 'runs saved');
  });
  await Promise.all(saves);
  return saves.length === missing.length;
}

async function savePoster(summary: AtlasSummary, out: string): Promise<void> {
  const question = atlasParametersOf(summary);
  for (const { file, servers, title } of POSTERS) {
    const graphs = summary.graphs.filter((graph) => graph.servers === servers).map(({ name }) => name);
    if (graphs.length > 0) await saveFile(join(out, file), posterOf(question, summary.cells, title, graphs), 'picture');
  }
}
