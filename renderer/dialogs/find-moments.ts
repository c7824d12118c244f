/** Command palette entries that jump to a moment: timeline marks, lines of the log and typed times or steps. */
import type { Period } from '#cluster/results/period.ts';
import type { TimelineMark } from '#cluster/replay/timeline.ts';
import { capital, momentText } from '#util/format.ts';
import { momentDecimals } from '#view/model/moment-text.ts';
import { briefText, eventLine, isVerdict } from '#view/model/node-log/brief-line.ts';
import { BriefLog } from '#view/model/node-log/brief-log.ts';
import { LineWriter } from '#view/model/node-log/line-text.ts';
import type { LogLine } from '#view/model/node-log/line.ts';
import { LogLines } from '#view/model/node-log/log-lines.ts';
import { slotWord, withoutClient } from '#view/model/words.ts';
import { afterEvent, NO_STEPS, placeOfStep, placeText } from '#cluster/world/place.ts';
import type { RunPlace } from '#cluster/setup/run.ts';
import { typedMoment } from './typed-moment.ts';
import type { useTimeline } from '../stores/time/timeline.ts';
import type { useRun } from '../stores/run.ts';
import type { PaletteEntry } from './palette-entry.ts';

type RunStore = ReturnType<typeof useRun>;
type TimelineStore = ReturnType<typeof useTimeline>;

const MARKS_MAX = 200;
const LINES_MAX = 1000;

function whenText(run: RunStore, event: RunPlace): string {
  const world = run.liveWorld();
  return placeText(world ?? NO_STEPS, afterEvent(event), (us) => momentText(us, momentDecimals(world?.network)));
}

function markEntries(run: RunStore, timeline: TimelineStore): PaletteEntry[] {
  const titleOf = ({ text }: TimelineMark): string => capital(text);
  return timeline
    .marks()
    .slice(-MARKS_MAX)
    .reverse()
    .map((mark) => ({
      id: `moment ${mark.seq} ${mark.kind}`,
      title: titleOf(mark),
      kind: whenText(run, mark),
      perform: () => timeline.seekStep(mark.seq + 1),
    }));
}

/** Returns the lines of the log, newest first. Scans every cached log row. */
export function sentenceEntries(
  run: RunStore,
  timeline: TimelineStore,
  periods: readonly Period[],
  isLesson: boolean,
): PaletteEntry[] {
  const { rows, session, world } = run;
  if (session === null || world === null) return [];
  const log = new LogLines(run.protocol);
  for (let position = rows.start; position < rows.end; position++) log.take(rows.at(position)!);
  log.endStep();
  const writer = new LineWriter(run.protocol);
  const textOf = (line: LogLine) => writer.text(line, { servers: run.nodes, periods, withholds: run.withholds });
  const brief = new BriefLog(run.protocol, { ...session, isLesson, only: null, textOf });
  // The log may begin later than the periods that the window knows.
  const acts = periods.flatMap(({ actEnd, from, title }) =>
    actEnd === 0 || actEnd > log.first
      ? []
      : eventLine('act', { seq: actEnd - 1, at: from }, () => ({ words: [title] })),
  );
  // A line shortens a log's command, which can be found in full.
  const decisions = [...(run.hasLogs ? world.chosen.values() : [])].map((one) =>
    eventLine('decision', one, () => ({
      words: [`${capital(slotWord(run.protocol))} ${one.slot}`, ':', withoutClient(run.face, one.value)],
    })),
  );
  const lines = brief.lines(log, { world, periods, until: world.seq }).slice(-LINES_MAX);
  return [...decisions, ...acts, ...lines.filter(({ tone }) => !run.hasLogs || tone !== 'decision')]
    .filter((line) => !run.withholds || !isVerdict(line))
    .reverse()
    .map((line, i) => ({
      id: `sentence ${i}`,
      title: briefText(world, line, run.withholds),
      kind: whenText(run, line),
      perform: () => timeline.seekStep(line.end),
    }));
}

export function timeEntries(typed: string, run: RunStore, timeline: TimelineStore): PaletteEntry[] {
  const at = typedMoment(typed);
  if (at === null) return stepEntries(typed, run, timeline);
  const blocked =
    at > Math.max(run.frameNow, timeline.scale().at(timeline.total)) ? 'The run has not reached this time yet.' : null;
  return [
    {
      id: 'time',
      title: `Go to ${momentText(at, at % 100_000 === 0 ? 1 : 3)}`,
      kind: 'Moment',
      blocked,
      perform: () => blocked ?? timeline.seekTime(at),
    },
  ];
}

function stepEntries(typed: string, run: RunStore, timeline: TimelineStore): PaletteEntry[] {
  const [, step] = /^step ?(\d+)$/i.exec(typed.trim()) ?? [];
  if (step === undefined) return [];
  const place = placeOfStep(run.liveWorld() ?? NO_STEPS, Number(step));
  const blocked = place === null ? 'The run has no such step.' : null;
  return [
    {
      id: 'step',
      title: `Go to step ${step}`,
      kind: 'Moment',
      blocked,
      perform: () => blocked ?? timeline.seek(place!.seq),
    },
  ];
}

export function momentEntries(
  run: RunStore,
  timeline: TimelineStore,
  sentences: readonly PaletteEntry[],
): PaletteEntry[] {
  const marks = markEntries(run, timeline);
  const marked = new Set(marks.map(({ title, kind }) => `${kind} ${title}`));
  return [...marks, ...sentences.filter(({ title, kind }) => !marked.has(`${kind} ${title}`))];
}
