import type { Speed } from '#cluster/events/frames.ts';
import type { PackedEvents } from '#cluster/events/packed-events.ts';
import type { RunPlace, Run, RunHeader } from '#cluster/setup/run.ts';
import type { ScriptProgress } from '#cluster/script/script.ts';
import type { ProgramWarning } from '#cluster/runner/program/link.ts';

/** Wall time between steps of a paced run, ms. */
export const TURN_MS = 16;

export interface DriveListener {
  events(packed: PackedEvents): void;
  /** Backpressure: resolves when the listener can accept more events. */
  ready?(): Promise<void>;
  problem(title: string, detail: string): void;
}

export interface DriveRequest {
  readonly header: RunHeader;
  /** End time in virtual µs; Infinity runs until `signal` aborts. */
  readonly until: number;
  readonly speed: Speed;
  readonly signal: AbortSignal;
  readonly listener: DriveListener;
}

export interface DriveResult {
  readonly run: Run;
  readonly end: RunPlace;
  readonly digest: string;
  readonly script: ScriptProgress;
  /** Why a program's run could not reach its end. */
  readonly endedEarly?: string;
  readonly warnings?: readonly ProgramWarning[];
  /** The checks that a program's reports allowed. */
  readonly checked?: readonly string[];
}

export interface ReplayRequest {
  readonly run: Run;
  readonly end: RunPlace;
  /** Polled during the replay; returning true stops it. */
  readonly enough: () => boolean;
  readonly listener: DriveListener;
}

export interface CliReplayResult {
  readonly end: RunPlace;
  readonly digest: string;
  /** True if the replay reached the end or diverged; false if it was stopped. */
  readonly complete: boolean;
  /** Why the replay diverged, or null. */
  readonly divergence: string | null;
  /** Absent if the replay was stopped. */
  readonly script?: ScriptProgress;
  readonly warnings?: readonly ProgramWarning[];
  /** The checks that a program's reports allowed. */
  readonly checked?: readonly string[];
}
