import { CommandError } from '#cluster/commands/command-error.ts';
import type { JournalEntry } from '#cluster/commands/commands.ts';
import { outputSize, RECORDING_SIZE_MAX } from '#cluster/run-file/output.ts';
import type { Run, RunHeader } from '#cluster/setup/run.ts';
import type { AllowedLaunch } from '#cluster/threads/messages.ts';
import { whyUnavailable, type Feature } from '#protocols/program/availability.ts';
import { programOf } from '#protocols/program/config.ts';
import type { Expected } from '#scenario/expectations/expect.ts';
import type { ClusterHandle } from './handles.ts';

/**
 * The amount that each input to a lock-step program adds to the recording's size, since two threads keep the inputs.
 * Counting inputs stops a fast run before memory runs out.
 */
const INPUT_SIZE = 150;

const STOPPED = 'This is a recording: its program has stopped. Rerun the program to start a new run.';
const FULL = 'The recording is full, so the program was stopped. You can save the run, or rerun the program.';

interface OpenRun extends Run {
  readonly cluster: Pick<ClusterHandle, 'allow' | 'stop'>;
  readonly expected: Expected | null;
}

export class Recording {
  /** A local copy of the run's details, because a hung program may keep the router thread from answering. */
  readonly run: OpenRun;
  /** `null` until the user has allowed the program. */
  launch: AllowedLaunch | null;
  /** Why the run cannot continue; empty if it can. */
  ended: string;
  onEnded: () => void = () => {};
  readonly #isWallClock: boolean;
  #pendingConsent: Promise<AllowedLaunch> | null = null;
  #length = 0;

  constructor(run: OpenRun, launch: AllowedLaunch | null, isResumed: boolean) {
    this.run = run;
    this.launch = launch;
    this.#isWallClock = programOf(run.header)!.mode === 'wall-clock';
    this.ended = this.#isWallClock && isResumed ? STOPPED : '';
    this.countEntries(run.journal);
  }

  get isRealTime(): boolean {
    return this.#isWallClock && this.ended === '';
  }

  /** Returns the user's consent, asking if necessary. Concurrent requests share one dialog. */
  async ensureConsent(ask: (header: RunHeader) => Promise<AllowedLaunch>): Promise<AllowedLaunch> {
    if (this.launch !== null) return this.launch;
    this.launch = await (this.#pendingConsent ??= ask(this.run.header).finally(() => (this.#pendingConsent = null)));
    this.run.cluster.allow(this.launch);
    return this.launch;
  }

  countEntries(entries: readonly JournalEntry[]): void {
    for (const entry of entries) this.#length += outputSize(entry) + (this.#isWallClock ? 0 : INPUT_SIZE);
    // A failure can be ignored: it means that the cluster is already closed, and its processes have ended.
    if (this.#length > RECORDING_SIZE_MAX) this.#end(FULL).catch(() => {});
  }

  async stop(): Promise<void> {
    if (!this.#isWallClock) throw new CommandError('a lock-step program needs no stopping: pause its run');
    await this.#end(STOPPED);
  }

  async #end(why: string): Promise<void> {
    if (this.ended !== '') return;
    this.ended = why;
    await this.run.cluster.stop();
    this.onEnded();
  }
}

/** @throws CommandError with the reason, if the run's program rules the feature out */
export function assertSupported(header: RunHeader, feature: Feature): void {
  const why = whyUnavailable(header, feature);
  if (why !== null) throw new CommandError(why);
}
