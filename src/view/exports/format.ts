import type { RunNote } from '#cluster/run-file/notes.ts';
import type { World } from '#cluster/world/world.ts';
import type { StagePlaces } from '#cluster/run-file/stage.ts';
import { sentence, type LogGroup, type LogRow } from '../text/log.ts';
import type { AnyProtocol } from '#protocols/kit/protocol.ts';
import { placeText, stepAt, type StepHistory } from '#cluster/world/place.ts';
import type { RunHeader, RunPlace } from '#cluster/setup/run.ts';

/** A range of virtual time, both ends included, µs. */
export interface ExportRange {
  readonly from: number;
  readonly until: number;
}

export interface ExportSubject extends ExportRange {
  readonly protocol: AnyProtocol;
  readonly header: RunHeader;
  readonly title: string;
  readonly notes: readonly RunNote[];
  /** The steps of the whole run. */
  readonly record: StepHistory;
  readonly places: StagePlaces;
  readonly groups: readonly LogGroup[];
  /** The run's state. Each event is applied to it after the writer has seen the event. */
  readonly world: World;
  /** Warns that the output is too long for the format or its viewer. The caller appends advice on exporting less. */
  readonly warn: (problem: string) => void;
}

export interface Exporter {
  readonly groups: readonly LogGroup[];
  readonly extension: string;
  readonly writer: (subject: ExportSubject) => RunWriter;
}

/** Takes the rows of a run in order, and returns whole lines. */
export interface RunWriter {
  readonly head?: string;
  /** Returns `''` for a row that has no line in this format. */
  write(row: LogRow): string;
  /** Receives a row that is filtered out or precedes the exported range. */
  skip?(row: LogRow): void;
  /** Whether the world must hold the nodes' views after every step, which slows the replay. */
  needsViews?(): boolean;
  /** @param until the virtual time at which the export ended, µs */
  foot?(until: number): string;
}

/** Says that a picture ends at `cut`, before the end of the export. */
export function cutText(
  picture: string,
  cut: RunPlace,
  { record, until }: Pick<ExportSubject, 'record' | 'until'>,
): string {
  const seconds = (us: number): string => `${Math.floor(us / 1000) / 1000} s`;
  const whole = stepAt(record, cut.seq) === null ? seconds(until) : record.steps.length;
  return `The ${picture} stops at ${placeText(record, cut, seconds)} of ${whole}: the rest of the run does not fit.`;
}

/** Returns a row's sentence for a format that has no column for steps, so that a step must say its number. */
export function numberedSentence(
  { protocol, record }: Pick<ExportSubject, 'protocol' | 'record'>,
  row: LogRow,
): string {
  const { type, seq } = row.event;
  return sentence(protocol, row, type === 'handStep' || type === 'handRefused' ? stepAt(record, seq + 1) : null);
}
