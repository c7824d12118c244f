import { plainSentence, type LogRow } from '../text/log.ts';
import { resultsHtml } from '../text/results-report.ts';
import { newValuesText } from '#cluster/results/setting-changes.ts';
import { stepText } from '#cluster/step-syntax/step-text.ts';
import { stepAt } from '#cluster/world/place.ts';
import { tellViolations } from '#cluster/world/violations.ts';
import type { Violation } from '#protocols/kit/proofs/checker.ts';
import { animationOf } from '../stage/film/animation.ts';
import type { Film, Reel } from '../stage/film/film.ts';
import { Recorder } from '../stage/film/recorder.ts';
import { hiddenKinds } from './diagram.ts';
import { cutText, type Exporter, type RunWriter, type ExportSubject } from './format.ts';
import type { Period } from '#cluster/results/period.ts';
import { periodCounter } from './results.ts';

/**
 * Size limits in characters, so that a browser opens the file in seconds. An animation keeps all of its SVG in the DOM.
 */
const SIZE_MAX = { animation: 4_000_000, handout: 10_000_000 };
const LINES_MAX = 20_000;
const groups = ['messages', 'decisions', 'faults', 'requests', 'checks'] as const;

/** The violations of one step By hand, or of one instant. */
interface Breach {
  /** The film's time. */
  readonly at: number;
  readonly us: number;
  readonly step: number | null;
  readonly violations: Pick<Violation, 'check' | 'text'>[];
}

export const animation: Exporter = {
  groups,
  extension: 'svg',
  writer: (subject) => filmWriter('animation', subject, ({ film }) => animationOf(film, subject.title)),
};

/** Writes one branch as JSON; `writeRun` puts the branches into a page. */
export const handout: Exporter = {
  groups,
  extension: 'html',
  writer: (subject) =>
    filmWriter('handout', subject, (reel, periods) =>
      JSON.stringify({ ...reel, results: resultsHtml(subject.header, periods) }),
    ),
};

function filmWriter(
  picture: keyof typeof SIZE_MAX,
  subject: ExportSubject,
  textOf: (reel: Omit<Reel, 'name'>, periods: readonly Period[]) => string,
): RunWriter {
  const { protocol, from, notes, world } = subject;
  const counter = periodCounter(subject);
  const recorder = new Recorder({
    ...subject,
    causes: counter.causes,
    isGiven: subject.header.given !== undefined,
    hidden: hiddenKinds(subject),
    notes: picture === 'handout' ? notes : [],
    stops: [...new Set(notes.map(({ at }) => at))].sort((a, b) => a - b),
  });
  const lines: Reel['lines'][number][] = [];
  const breaches: Breach[] = [];
  let film: Film | null = null;

  /** The film's times of the questions, once it is finished. */
  const questions = new Set<number>();
  const isAsking = (at: number): boolean => questions.has(at);

  /** Delays a line, such as a violation, that would answer the question on its step. */
  function afterQuestions(line: Reel['lines'][number]): typeof line {
    if (!isAsking(line.at)) return line;
    return { ...line, at: recorder.clock.steps.find(([at]) => at > line.at && !isAsking(at))![0] };
  }

  /** Returns a line for each step by hand, with its outcome. It follows the step's questions. */
  function stepLines(): Reel['lines'] {
    const starts = new Map<number, number>();
    for (const [at, , number] of recorder.clock.steps) if (!isAsking(at) && !starts.has(number)) starts.set(number, at);
    return world.steps.flatMap(({ step, outcome, impossible }, i) => {
      const at = starts.get(i + 1);
      const text = `${stepText(step, world.names, protocol)}${outcome === '' ? '' : `. ${outcome}`}`;
      return at === undefined ? [] : { at, text: impossible ? `Then impossible: ${text}` : text };
    });
  }

  /** One mistake fails several checks, and gets one line, unless its step's outcome has told it. */
  function breachLines(): Reel['lines'] {
    return breaches
      .filter(({ step }) => !step || world.steps[step - 1]?.mistake === undefined)
      .map(({ at, violations }) => ({ at, text: tellViolations(protocol, violations).text }));
  }

  function list(row: LogRow): void {
    const { event } = row;
    const at = recorder.clock.filmTime(event.at);
    if (event.type === 'violation') {
      const [step, last] = [stepAt(world, event.seq + 1), breaches.at(-1)];
      if (last?.us === event.at && last.step === step) last.violations.push(event);
      else breaches.push({ at, us: event.at, step, violations: [event] });
    }
    // By hand, the steps tell what happened.
    else if (!world.byHand && row.group !== 'messages')
      lines.push({ at, text: plainSentence(protocol, row) + newValuesText(world, event) });
  }

  function take(row: LogRow): void {
    if (film === null && row.event.at >= from) record(row);
    counter.take(row);
  }

  function record({ event, packet }: LogRow): void {
    if (recorder.size < SIZE_MAX[picture] && lines.length + breaches.length < LINES_MAX)
      return recorder.take(event, packet);
    const notice = cutText(picture, event, subject);
    subject.warn(notice);
    film = recorder.finish(event.at, notice);
  }

  return {
    needsViews: () => film === null,
    skip: take,
    write(row) {
      take(row);
      if (film === null && picture === 'handout') list(row);
      return '';
    },
    foot(until) {
      const shown = film ?? recorder.finish(until, '');
      for (const [note, at] of recorder.noteTimes) if (note.answers) questions.add(at);
      const timed = notes.map((note) => ({
        ...note,
        at: recorder.noteTimes.get(note) ?? recorder.clock.filmTime(note.at, note.seq - 1),
      }));
      return textOf(
        {
          film: shown,
          lines: [...stepLines(), ...[...lines, ...breachLines()].map(afterQuestions)].sort((a, b) => a.at - b.at),
          notes: timed.filter(({ at }) => at >= from && at <= shown.until),
        },
        counter.periods(until),
      );
    },
  };
}
