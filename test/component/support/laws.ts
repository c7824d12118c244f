/** What the window says of a run. To put a new feature under the laws *Past* and *Names*, add it to `said`. */
import { expect } from 'vitest';
import type { ExportFormat } from '#view/exports/names.ts';
import type { RunHeader } from '#cluster/setup/run.ts';
import { formats } from '#view/exports/formats.ts';
import LineList from '#renderer/panels/log/LineList.vue';
import ResultsTable from '#renderer/panels/results/ResultsTable.vue';
import ServerRows from '#renderer/panels/rows/ServerRows.vue';
import StoryPanel from '#renderer/panels/story/StoryPanel.vue';
import WhyPanel from '#renderer/panels/why/WhyPanel.vue';
import { arrowsOf } from '#renderer/stage/paint/paint-arrows.ts';
import { usePeriods } from '#renderer/stores/periods.ts';
import { useWhy, type WhyQuestion } from '#renderer/stores/why.ts';
import { roleStates } from '#view/model/node-log/role-states.ts';
import { slotInFocus } from '#view/model/slots.ts';
import { phaseProgress } from '#view/model/headline/phases.ts';
import { recoveryOf } from '#view/model/headline/recovery.ts';
import { situationOf } from '#view/model/headline/situation.ts';
import { fullHeadline } from './headline.ts';
import { flushThrottled, settled, show, type TestScene } from './mounting.ts';
import { useOutlook } from '#renderer/features/search/outlook.ts';

export async function outlook({ bridge }: TestScene, slot: number) {
  const search = useOutlook();
  const asking = search.searchOutcomes(slot);
  await settled();
  bridge.futures.runSteps();
  await asking;
  return search.future!;
}

export async function exported({ bridge, run, files }: TestScene, format: ExportFormat): Promise<string> {
  bridge.picked = `past.${formats[format].extension}`;
  expect(await files.exportRun({ format, ...(run.past && { upTo: { at: run.past.at, seq: run.past.seq } }) })).toBe(
    true,
  );
  return bridge.saved(bridge.picked);
}

export async function said(on: TestScene, format: ExportFormat) {
  const { run } = on;
  const why = useWhy();
  const slot = Math.max(1, slotInFocus(run.world!, null));
  why.ask({ type: 'slot', slot });
  const panels = [ServerRows, StoryPanel, ResultsTable, WhyPanel].map((panel) => show(panel));
  const log = show(LineList, { label: 'Log' });
  await settled();
  // The list holds a stretch of lines, which in the past goes on beyond the moment.
  const lines = log
    .findAll('li:not(.ahead) > .line')
    .map((line) => line.text())
    .slice(-40);
  log.unmount();
  const [rows, , results] = panels.map((panel) => panel.text());
  const brief = panels[1]!.findAll('.live-log li:not(.ahead) > .brief').map((line) => line.text());
  const story = [panels[1]!.find('.periods').text(), ...brief.slice(-40)];
  const questions: WhyQuestion[] = [{ type: 'waits' }, { type: 'election' }, { type: 'slot', slot }];
  const explanations = questions.map((question) => {
    why.ask(question);
    const { reasons, ...rest } = why.explanation!;
    const elections = why.campaigns.map(why.resultOf);
    const arrows = arrowsOf(
      reasons.flatMap(({ flights }) => flights),
      run.world!.seq,
    );
    return { ...rest, elections, arrows, reasons: reasons.map(({ text, seq, at }) => ({ text, seq, at })) };
  });
  for (const panel of panels) panel.unmount();
  return {
    seq: run.world!.seq,
    headline: fullHeadline(on),
    playing: [situationOf(run.world!, false, true).text, phaseProgress(run.world!).text],
    rows,
    story,
    results,
    lines,
    states: run.actors.map((node) => roleStates(run.world!, run.protocol, node)),
    recovery: recoveryOf(run.world!, usePeriods().shown.at(-1)!),
    explanations,
    nodes: await Promise.all(run.actors.map((node) => run.inspect(node))),
    outlook: await outlook(on, slot),
    export: await exported(on, format),
  };
}

/** Plays a new run until it has `seq` events or reaches `until` (µs). */
export async function begin(on: TestScene, header: RunHeader, until: number, seq = Infinity): Promise<void> {
  on.run.begin(await on.bridge.service.begin({ title: 'Past', header, paused: true }));
  await settled();
  const { cluster } = on.bridge;
  while (cluster.scheduler.log.seq < seq && cluster.step(until));
  on.bridge.play(0);
  await flushThrottled();
}
