/** The `--out` folder holds a single atlas, described in `atlas.json`. Shards of that atlas can share the folder. */
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { AtlasParameters } from '#features/experiments/atlas/atlas.ts';
import { allRows } from '#features/experiments/atlas/rows.ts';
import { withFolderLock } from '#util/system/folder-lock.ts';
import { makeFolder } from '#util/system/make-folder.ts';
import { readRunText } from '#session/files/run-file.ts';
import { saveText } from '#util/system/write-file.ts';
import { UsageError } from '#session/terminal/options/values.ts';
import { jobDifference, parseShard, type ShardOutput } from '#session/terminal/jobs/shards.ts';
import { atlasShards, atlasSummary, conflictIn, identityOf, atlasParametersOf, type AtlasSummary } from './report.ts';

const FILE = 'atlas.json';
export const POSTERS = [
  { file: 'atlas.svg', servers: 5, title: 'Five servers: which networks stop which protocol' },
  { file: 'atlas-directed.svg', servers: 3, title: 'Three servers whose links can work one way only' },
];

/** Returns the atlas in a folder, or null if it has none. @throws UsageError if it has one that cannot be identified. */
export async function savedAtlas(out: string): Promise<ShardOutput<AtlasSummary> | null> {
  const path = join(out, FILE);
  if (!existsSync(path)) {
    const leftover = leftoverIn(out);
    if (leftover === undefined) return null;
    throw new UsageError(
      `--out: ${leftover} is from another atlas, whose ${FILE} is gone. Remove its posters and runs, or choose another folder`,
    );
  }
  const text = await readRunText(path);
  try {
    return parseShard(atlasShards, text, path, '--out');
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    throw new UsageError(`${error.message}. Choose another folder`);
  }
}

/**
 * Adds cells to those in the folder, which other shards may be adding to at the same time.
 * @returns the atlas as it was saved
 * @throws UsageError if the folder holds another atlas. Nothing is changed then.
 */
export async function addToAtlas(out: string, summary: AtlasSummary): Promise<AtlasSummary> {
  const question = atlasParametersOf(summary);
  await makeFolder(out);
  return withFolderLock(out, async () => {
    const saved = await savedAtlas(out);
    if (saved !== null) refuseOtherAtlas(saved, question, summary);
    const whole = atlasSummary(question, [...(saved?.content.cells ?? []), ...summary.cells], summary.shard);
    await saveText(join(out, FILE), `${JSON.stringify(whole)}\n`);
    return whole;
  });
}

function refuseOtherAtlas(saved: ShardOutput<AtlasSummary>, question: AtlasParameters, content: AtlasSummary): void {
  const difference =
    jobDifference(saved, identityOf(question)) ?? conflictIn([saved, { name: 'the new results', content }]);
  if (difference !== null)
    throw new UsageError(`--out: ${saved.name} is of another atlas: ${difference}. Choose another folder`);
}

/**
 * Returns the path of an old poster or example run in the folder, if there is one. A new atlas would overwrite such a
 * file or wrongly link to it.
 */
function leftoverIn(out: string): string | undefined {
  const runs = join(out, 'runs');
  const isExample = (file: string): boolean =>
    allRows.some(({ name }) => file.startsWith(name) && /^-d?\d+\.synod$/.test(file.slice(name.length)));
  const examples = existsSync(runs) ? readdirSync(runs).filter(isExample) : [];
  return [...POSTERS.map(({ file }) => join(out, file)), ...examples.map((file) => join(runs, file))].find(existsSync);
}
