import { decide } from '#scenario/judge/verdict.ts';
import { exitCodeFor } from '#session/launch/exit-codes.ts';
import { readRun } from '#session/terminal/files/clusters.ts';
import type { CheckCommandOptions } from '#session/terminal/check/definition.ts';
import { checkText } from './report.ts';
import { historyInStore } from '#session/terminal/check/store.ts';
import { interruptSignal } from '#session/terminal/command.ts';
import { reportWriterFor, saveOutput } from '#session/terminal/files/files.ts';
import { judgeHistory, saveHistorySvg } from '#session/terminal/check/judge.ts';
import { checkSummary } from '#session/terminal/check/summary.ts';

/** @throws Refusal if the file cannot be read or checked, or the picture cannot be written. */
export async function check(options: CheckCommandOptions): Promise<number> {
  const { cluster, json, svg } = options;
  const file = historyInStore(options.file);
  const checked = await judgeHistory(await readRun(file, cluster), { ...options, file }, interruptSignal());
  if (checked === null) {
    const conclusion = decide({ interrupted: true, gaps: [{ text: 'the history was not judged' }] }, options, '');
    (json ? (text: string) => process.stderr.write(text) : reportWriterFor(svg))(`${conclusion.text}\n`);
    return exitCodeFor(conclusion);
  }
  const unsaved = await saveHistorySvg(svg, checked, saveOutput);
  for (const warning of unsaved) process.stderr.write(`synod: ${warning}\n`);
  reportWriterFor(svg)(json ? `${JSON.stringify(checkSummary(checked))}\n` : checkText(checked));
  return exitCodeFor(checked.conclusion);
}
