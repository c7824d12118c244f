import { kindOf } from '#cluster/run-file/kind.ts';
import { runFileText } from '#cluster/run-file/run-file.ts';
import { parseComparisonFile } from '#scenario/comparisons/comparison-file.ts';
import { matchName } from '#util/spelling.ts';
import { UsageError } from '../options/values.ts';
import { inputName, readInput } from './input.ts';

/**
 * Reads a file; a saved comparison yields one run file per cluster.
 * @param cluster selects one cluster by title or number
 */
export async function readRuns(file: string, cluster: string | null): Promise<{ title: string; text: string }[]> {
  const [text, name] = [await readInput(file, 'run'), inputName(file)];
  if (kindOf(text) !== 'comparison') {
    if (cluster !== null) throw new UsageError((flag) => `${flag('cluster')}: ${name} is not a saved comparison`);
    return [{ title: '', text }];
  }
  const { clusters, notes } = parseComparisonFile(text, name);
  const runs = clusters.map((one) => ({ title: one.title, text: runFileText({ ...one, notes }) }));
  if (cluster === null) return runs;
  const match = matchName(
    cluster,
    runs.map(({ title }) => title),
  );
  const chosen = runs.find(({ title }) => title === match) ?? runs[Number(cluster) - 1];
  if (chosen === undefined)
    throw new UsageError(
      (flag) => `${flag('cluster')}: there is no cluster ${JSON.stringify(cluster)}; ${name} has ${listed(runs)}`,
    );
  return [chosen];
}

export async function readRun(file: string, cluster: string | null): Promise<string> {
  const runs = await readRuns(file, cluster);
  if (runs.length > 1)
    throw new UsageError(
      (flag) => `${inputName(file)} is a comparison of ${listed(runs)}: choose one with ${flag('cluster')} NAME`,
    );
  return runs[0]!.text;
}

function listed(runs: readonly { readonly title: string }[]): string {
  return runs.map(({ title }) => JSON.stringify(title)).join(', ');
}
