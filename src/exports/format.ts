import type { RunNote } from '#engine/cluster/run-file/notes.ts';
import type { World } from '#engine/cluster/world/world.ts';
import type { StagePlaces } from '#engine/cluster/run-file/stage.ts';
import type { LogGroup, LogRow } from '#contract/log.ts';
import type { AnyProtocol } from '#kit/protocol.ts';

/** A range of virtual time, both ends included, µs. */
export interface ExportRange {
  readonly from: number;
  readonly until: number;
}

export interface ExportSubject extends ExportRange {
  readonly protocol: AnyProtocol;
  readonly title: string;
  /** Whether the run starts from a given state. */
  readonly isGiven: boolean;
  readonly notes: readonly RunNote[];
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

/** Says that a picture ends at `at` instead of `until`, both µs. */
export function cutText(picture: string, at: number, until: number): string {
  const seconds = (us: number): string => `${Math.floor(us / 1000) / 1000} s`;
  return `The ${picture} stops at ${seconds(at)} of ${seconds(until)}: the rest of the run does not fit.`;
}
