import { judgeHistory, saveHistorySvg } from '#session/terminal/check/judge.ts';
import { exitCodeFor } from '#session/launch/exit-codes.ts';
import { checkSummary } from '#session/terminal/check/summary.ts';
import { historyInStore } from '#session/terminal/check/store.ts';
import { readRun } from '#session/terminal/files/clusters.ts';
import { guardOutputs } from '#session/terminal/files/output-guard.ts';
import { Refusal } from '#util/refusal.ts';
import { checkDefinition } from '#session/terminal/check/definition.ts';
import { optionsOf, signalOf, parseOptions, typedOptions } from './options.ts';
import { publicError, withoutLines } from './refusals.ts';
import { pathOf, textOf } from './source.ts';
import type { HistoryOptions, HistoryResult, Source } from './types.ts';

const OPTIONS = [...optionsOf(checkDefinition), 'signal'];
const NAME = 'history';

/**
 * Checks whether a history (Synod's, Jepsen's or a saved run's) is linearizable, as `synod check` does.
 * @throws SynodError if the history or an option is wrong
 */
export async function checkHistory(history: Source, options: HistoryOptions = {}): Promise<HistoryResult> {
  const path = pathOf(history);
  try {
    const request = parseOptions(checkDefinition, typedOptions(options, OPTIONS), [NAME]);
    const signal = signalOf(options);
    if (path === null && request.cluster !== null) throw new Refusal('cluster needs the path of a saved comparison');
    const file = path === null ? NAME : historyInStore(path);
    guardOutputs({ ...request, file: path === null ? '' : file });
    const text =
      path === null
        ? textOf(history, NAME, { format: 'synod-history', version: 1 })
        : await readRun(file, request.cluster);
    const checked = await judgeHistory(text, { ...request, file, json: true, isLibrary: true }, signal);
    if (checked === null) throw signal.reason;
    const unsaved = await saveHistorySvg(request.svg, checked);
    return {
      ...checkSummary(checked),
      warnings: [...checked.warnings, ...unsaved],
      exitCode: exitCodeFor(checked.conclusion),
    };
  } catch (error) {
    throw publicError(path === null && typeof history !== 'string' ? withoutLines(error, NAME) : error, 'checkHistory');
  }
}
