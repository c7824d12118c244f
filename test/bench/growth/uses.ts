/** What users do with a run, each through the code that the product runs for it. */
import type { ExportFormat } from '#view/exports/names.ts';
import { logGroups } from '#view/text/log.ts';
import { formatNames } from '#view/exports/formats.ts';
import { writeRun } from '#view/exports/write-run.ts';
import { driveInline } from '#session/terminal/drive/inline.ts';
import { endingOf } from '#session/terminal/run/conclude.ts';
import { RunReport } from '#session/terminal/run/report.ts';
import { savedRunText } from '#session/terminal/run/save.ts';
import { Replayer } from '#cluster/replayer/replayer.ts';
import { protocolOf } from '#protocols/kits.ts';
import { DigestWatch } from '#scenario/digest-watch.ts';
import { parseScenario } from '#scenario/parse.ts';
import { openRunFile } from '#scenario/run-file.ts';
import { scenarioRun } from '#scenario/start.ts';
import { finish } from '#cluster/inline/replay.ts';

const ignore = (): void => {};

/** As `synod run --out`. @throws Error if a step or a command is impossible, which would cut the work short */
export async function play(text: string, write: (text: string) => void = ignore) {
  const scenario = scenarioRun(parseScenario(text, 'growth.yaml'), 1);
  const { header, title, until } = scenario;
  const report = new RunReport(header, { title, json: false, only: logGroups, expected: null, write });
  const listener = { events: report.events.bind(report), problem: ignore };
  const { signal } = new AbortController();
  const driven = await driveInline({ header, until: until!, speed: 'max', signal, listener });
  report.end(endingOf(report, driven, { requireRecovery: false }));
  if (report.broken || driven.run.journal.some(({ refused }) => refused)) throw new Error(`${title} ends early`);
  return { events: driven.end.seq, saved: savedRunText(driven, scenario, new DigestWatch()) };
}

/** Loads a saved run with its checkpoints, and copies its end as the threads and the page receive it. */
function open(saved: string): void {
  const { run, end } = openRunFile(saved, 'growth.synod');
  const replayer = new Replayer({ protocolOf });
  finish(replayer.load(run, end, 1, null));
  structuredClone([replayer.checkpointAt(end.seq), replayer.takeUpdate()]);
}

function exportAs(format: ExportFormat, saved: string, put: (text: string) => void = ignore): Promise<boolean> {
  const stretch = { from: 0, until: Infinity };
  return writeRun(openRunFile(saved, 'growth.synod'), { format, stretch, advice: '', put, warn: ignore });
}

export const usesOfSaved: Record<string, (saved: string, put?: (text: string) => void) => unknown> = {
  opened: open,
  ...Object.fromEntries(formatNames.map((format) => [format, exportAs.bind(null, format)])),
};
