/** Command palette entries that jump to a moment: timeline marks, story sentences and typed times or steps. */
import type { Period } from '#cluster/results/period.ts';
import type { TimelineMark } from '#cluster/replay/timeline.ts';
import { capital, momentText } from '#util/format.ts';
import { momentDecimals } from '#view/model/moment-text.ts';
import { slotWord, withoutClient } from '#view/model/words.ts';
import { afterEvent, NO_STEPS, placeOfStep, placeText } from '#cluster/world/place.ts';
import type { RunPlace } from '#cluster/setup/run.ts';
import { typedMoment } from './typed-moment.ts';
import { withoutVerdicts, type StoryEntry } from '../panels/story/entries.ts';
import { Story } from '../panels/story/story.ts';
import type { useTimeline } from '../stores/timeline.ts';
import type { useRun } from '../stores/run.ts';
import type { PaletteEntry } from './palette-entry.ts';

type RunStore = ReturnType<typeof useRun>;
type TimelineStore = ReturnType<typeof useTimeline>;

const MARKS_MAX = 200;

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

/** Returns the story's sentences, newest first. Scans every cached log row. */
export function sentenceEntries(
  run: RunStore,
  timeline: TimelineStore,
  periods: readonly Period[],
  isLesson: boolean,
): PaletteEntry[] {
  const { rows, session, world } = run;
  if (session === null || world === null) return [];
  const story = new Story(run.protocol, session, isLesson);
  for (let position = rows.start; position < rows.end; position++) story.addRow(rows.at(position)!, world);
  const entries = story.entries(world, periods);
  const acts = periods.flatMap(({ actEnd, from, act }): StoryEntry[] =>
    actEnd === 0 ? [] : [{ seq: actEnd - 1, at: from, title: act, node: null, tone: 'fault' }],
  );
  // The story folds a log's decisions, but each can be found by its value.
  const decisions = [...(run.hasLogs ? world.chosen.values() : [])].map(({ seq, at, slot, value }) => ({
    seq,
    at,
    title: `${capital(slotWord(run.protocol))} ${slot}`,
    detail: withoutClient(run.face, value),
  }));
  return (run.withholds ? withoutVerdicts([...acts, ...entries]) : [...decisions, ...acts, ...entries])
    .toReversed()
    .map(({ seq, at, title, detail }, i) => ({
      id: `sentence ${i}`,
      title: detail ? `${title}: ${detail}` : title,
      kind: whenText(run, { at, seq }),
      perform: () => timeline.seekStep(seq + 1),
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
