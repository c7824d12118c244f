/**
 * One open branch of a run, with its own threads. Branches of one tree share the replayer thread, which caches their
 * common prefix.
 */
import { isByHandOnly } from '#scenario/teaching/by-hand-only.ts';
import type { CommandPlace, MainProblem } from '../contract/contract.ts';
import type { Linearization } from '#cluster/checks/linearizability/linearization.ts';
import { CommandError } from '#cluster/commands/command-error.ts';
import type { Command, JournalEntry } from '#cluster/commands/commands.ts';
import type { Frame, SessionInfo, Playback } from '#cluster/events/frames.ts';
import { canNodeExist, noNodeText } from '#cluster/run-file/schema.ts';
import type { ProgressMark } from '#cluster/run-file/journal.ts';
import type { RunPlace, RunHeader } from '#cluster/setup/run.ts';
import type { LinearizeQuery } from '#cluster/replayer/clients.ts';
import { ReplayerRequestError } from '#cluster/replayer/replayer-client.ts';
import type { SessionProgress } from '../files/session-journal.ts';
import { proofSummaryOf } from '#protocols/proofs.ts';
import type { LoadResult } from '#cluster/replayer/messages.ts';
import type { AllowedLaunch } from '#cluster/threads/messages.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { unrunCommands } from '#scenario/waiting.ts';
import type { Expected } from '#scenario/expectations/expect.ts';
import { programOf } from '#protocols/program/config.ts';
import { withNames } from '#util/names.ts';
import { namedIds } from '#protocols/kit/named-text.ts';
import { TimelineBuffer } from './timeline-buffer.ts';
import { assertSupported, Recording } from './recording.ts';
import type { Engine, ReplayerHandle, RunSoFar, SessionSnapshot } from './handles.ts';
import type { ReplayVerdict, RunExtras } from './run-start.ts';
import type { TaskControl } from '../tasks.ts';
import { ResumingCluster } from './resuming-cluster.ts';

export interface RunSessionOptions {
  readonly run: number;
  readonly title: string;
  readonly expected: Expected | null;
  readonly directory: string;
  readonly playback: Playback;
  /** Whether the window has no other run yet. */
  readonly isFirst?: boolean;
  /** The user's consent to the run's program. @default none */
  readonly launch?: AllowedLaunch | null | undefined;
}

interface NewRunSessionOptions extends RunSessionOptions {
  readonly header: RunHeader;
  readonly headStart: number;
}

const CATCH_UP_MS = 5000;

const LATEST_POSITION_TIMEOUT_MS = 1000;

export const EXACT: ReplayVerdict = { readOnly: '', exactUpTo: 0 };

interface RunSessionParts {
  readonly replayer: ReplayerHandle;
  readonly timeline: TimelineBuffer;
  readonly cluster: ResumingCluster;
  readonly begun: RunSoFar;
  readonly verdict: ReplayVerdict;
  readonly isResumed?: true;
}

export class RunSession {
  readonly run: number;
  readonly title: string;
  readonly header: RunHeader;
  readonly cluster: ResumingCluster;
  readonly replayer: ReplayerHandle;
  readonly timeline: TimelineBuffer;
  readonly expected: Expected | null;
  /** The position at which the session was opened. */
  readonly begun: RunPlace;
  readonly journal: JournalEntry[];
  /** The last reported position, at or after every journaled command. */
  mark: ProgressMark;
  /** The past moment on screen, for a live page's bookmark. */
  pastSeq: number | undefined;
  playback: Playback;
  /** The number of the latest frame; 0 before the first. */
  lastFrame = 0;
  /** Why the run is read-only, in one sentence; empty if it may continue. */
  readonly readOnly: string;
  /** For a read-only run, the number of events known to match the original. */
  readonly exactUpTo: number;
  /** `null` unless the nodes are a user's program. */
  readonly recording: Recording | null;
  /** Frames before a listener is set are dropped; attaching sends a snapshot instead. */
  onFrame: (frame: Frame) => void = () => {};
  onLost: () => void = () => {};
  onJournal: (news: SessionProgress) => void = () => {};
  readonly #isFresh: boolean;
  readonly #engine: Engine;
  readonly #directory: string;
  #replayerLost = false;
  #hasEnded = false;
  #scenarioEnd = Infinity;
  #linearizeController = new AbortController();
  #onProblem: ((problem: MainProblem) => void) | null = null;
  readonly #problems: MainProblem[] = [];

  private constructor(engine: Engine, start: RunSessionOptions, parts: RunSessionParts) {
    this.#engine = engine;
    this.run = start.run;
    this.title = start.title;
    this.expected = start.expected;
    this.playback = start.playback;
    this.#directory = start.directory;
    this.begun = parts.begun.end;
    this.mark = { ...parts.begun.end, digest: null };
    this.header = parts.begun.run.header;
    this.journal = [...parts.begun.run.journal];
    this.readOnly = parts.verdict.readOnly;
    this.exactUpTo = parts.verdict.exactUpTo;
    this.replayer = parts.replayer;
    this.timeline = parts.timeline;
    this.cluster = parts.cluster;
    this.#isFresh = parts.isResumed !== true;
    this.recording = programOf(this.header) && new Recording(this, start.launch ?? null, parts.isResumed === true);
    this.cluster.onFrame = (frame) => {
      this.playback = frame.playback;
      this.lastFrame = frame.frame;
      this.onFrame(frame);
      if (frame.now >= this.#scenarioEnd) void this.#warnOfWaiting();
    };
    this.cluster.onProblem = (problem) =>
      this.#reportProblem(
        withNames(this.header.names, () => ({
          ...problem,
          title: namedIds(problem.title),
          detail: namedIds(problem.detail),
        })),
      );
    this.cluster.onJournal = (entries, { end, digest }) => {
      for (const entry of entries) this.journal.push(entry);
      this.mark = { ...end, digest };
      this.onJournal({ entries, ...this.mark });
      this.recording?.countEntries(entries);
    };
    this.cluster.onLost = () => {
      this.#hasEnded = true;
      this.onLost();
    };
    this.replayer.onProblem = (problem) => {
      this.#replayerLost = true;
      this.#reportProblem(problem);
    };
  }

  /** Once the run passes this virtual time (µs), reports the conditional commands that have not run. */
  warnOfWaitingAt(end: number): void {
    this.#scenarioEnd = end;
  }

  async #warnOfWaiting(): Promise<void> {
    this.#scenarioEnd = Infinity;
    // The request fails if the run was closed meanwhile.
    const status = await this.cluster.status().catch(() => null);
    if (status === null) return;
    const { conditional, crashes } = unrunCommands(this, status.script, status.now);
    if (conditional.length + crashes.length > 0)
      this.#reportProblem({
        title: 'The scenario has ended',
        detail: [...conditional, ...crashes].join('\n'),
        warning: true,
        aboutRun: true,
      });
  }

  /** Starts a new run. @throws Error, after cleaning up, if the threads or their storage cannot be created. */
  static async begin(engine: Engine, start: NewRunSessionOptions): Promise<RunSession> {
    const { header, run, expected, launch = null } = start;
    const replayer = engine.startReplayer(false);
    const timeline = new TimelineBuffer(run);
    replayer.onNews = timeline.take;
    try {
      const begun: RunSoFar = { run: { header, journal: [] }, end: { at: 0, seq: 0 } };
      // Do not wait for the replayer thread: the cluster can start first, and the replayer thread reports its own
      // failures.
      replayer.load(begun.run, begun.end, { run, expectations: expected }).catch(() => undefined);
      const cluster = await ResumingCluster.start(engine, replayer, { ...start, launch, resume: null });
      return new RunSession(engine, start, { replayer, timeline, cluster, begun, verdict: EXACT });
    } catch (error) {
      await close([replayer], engine, start.directory);
      throw error;
    }
  }

  /**
   * Replays a run to its end with a new replayer, and resumes from there.
   * @param judge decides from the replay's result whether the run may continue
   * @throws Error, after cleaning up, if loading fails.
   */
  static async open(
    engine: Engine,
    start: RunSessionOptions,
    wanted: RunSoFar,
    judge: (loaded: LoadResult) => ReplayVerdict,
    control: TaskControl,
  ): Promise<RunSession> {
    const replayer = engine.startReplayer(true);
    try {
      return await RunSession.#loadAndResume(engine, start, replayer, wanted, judge, control);
    } catch (error) {
      await close([replayer], engine, start.directory);
      throw error;
    }
  }

  /**
   * Opens another branch of the same tree and passes the replayer to it. The caller still closes this session's threads.
   * @throws Error if the branch does not replay; this session is then unchanged.
   */
  async openSuccessor(
    start: RunSessionOptions,
    wanted: RunSoFar & { readonly digest: string | null },
    verdict: ReplayVerdict,
    control: TaskControl,
  ): Promise<RunSession> {
    const { cluster } = this;
    if (cluster.failure !== null) throw cluster.failure;
    cluster.hasLentReplayer = true;
    const { replayer } = this;
    const judge = ({ divergence, digest }: LoadResult): ReplayVerdict => {
      if (divergence !== null) throw new CommandError(`this moment cannot be replayed: ${divergence}`);
      if (wanted.digest === null || wanted.digest === digest) return verdict;
      throw new CommandError('replaying this branch produces different events');
    };
    try {
      return await RunSession.#loadAndResume(
        this.#engine,
        { ...start, launch: this.recording?.launch },
        replayer,
        wanted,
        judge,
        control,
      );
    } catch (error) {
      if (this.cluster.failure === null) await this.#reclaimReplayer().catch(this.#engine.report);
      replayer.onNews = this.timeline.take;
      cluster.hasLentReplayer = false;
      await this.#engine.discard(start.directory).catch(this.#engine.report);
      throw error;
    }
  }

  static async #loadAndResume(
    engine: Engine,
    start: RunSessionOptions,
    replayer: ReplayerHandle,
    wanted: RunSoFar,
    judge: (loaded: LoadResult) => ReplayVerdict,
    control: TaskControl,
  ): Promise<RunSession> {
    const { run, expected } = start;
    const timeline = new TimelineBuffer(run);
    replayer.onNews = timeline.take;
    const options = { run, expectations: expected, onProgress: control.progress, signal: control.signal };
    const loaded = await replayer.load(wanted.run, wanted.end, options);
    const verdict = judge(loaded);
    const resume = await replayer.checkpointAt(loaded.seq);
    control.signal.throwIfAborted();
    const cluster = await ResumingCluster.start(engine, replayer, {
      header: wanted.run.header,
      run,
      directory: start.directory,
      playback: start.playback,
      headStart: 0,
      expected,
      resume,
      launch: start.launch ?? null,
      isFirst: start.isFirst,
    });
    return new RunSession(engine, start, { replayer, timeline, cluster, begun: resume, verdict, isResumed: true });
  }

  info(branch: number, file: string, { stage = [], notes = [], repeat }: RunExtras): SessionInfo {
    const { run, header, title, readOnly } = this;
    // A run that fails before its first frame has had no frame to say that it is paused.
    const playback = this.cluster.failure === null ? this.playback : { ...this.playback, playing: false };
    const info = {
      run,
      header,
      proven: proofSummaryOf(header.protocol),
      title,
      playback,
      branch,
      file,
      readOnly,
      stage,
      notes,
      isFresh: this.#isFresh,
      pastSeq: this.pastSeq,
      ...(repeat && this.#isFresh && { isExperiment: true as const }),
      ...(isByHandOnly(header) && { isByHandOnly: true as const }),
    };
    if (readOnly !== '' || !this.recording?.ended) return info;
    return { ...info, playback: { ...playback, playing: false }, readOnly: this.recording.ended, recording: true };
  }

  async snapshot(): Promise<SessionSnapshot> {
    const now = await this.#unlessEnded(() => this.cluster.snapshot());
    if (now !== null) return now;
    const { at, seq, digest } = this.mark;
    return { run: { header: this.header, journal: [...this.journal] }, end: { at, seq }, digest, marks: [] };
  }

  async waitForDecisionCount(): Promise<void> {
    const status = this.#replayerLost ? null : await this.#unlessEnded(() => this.cluster.status());
    if (status === null || this.#hasEnded) return;
    this.replayer.flush();
    await this.timeline.waitForSeq(status.events, LATEST_POSITION_TIMEOUT_MS);
  }

  async latestMark(): Promise<ProgressMark> {
    let timer: ReturnType<typeof setTimeout> | undefined;
    const late = new Promise<null>((resolve) => (timer = setTimeout(resolve, LATEST_POSITION_TIMEOUT_MS, null)));
    const now = await Promise.race([this.cluster.snapshot().catch(() => null), late]);
    clearTimeout(timer);
    return now === null ? this.mark : { ...now.end, digest: now.digest };
  }

  /** The listener first receives the problems queued so far. */
  set onProblem(listener: (problem: MainProblem) => void) {
    this.#onProblem = listener;
    for (const problem of this.#problems.splice(0)) listener(problem);
  }

  async command(command: Command, rest: readonly Command[] = []): Promise<CommandPlace> {
    this.assertCanContinue();
    return this.cluster.command(command, rest);
  }

  /** Pass only what changes: `playback` lags behind the cluster, so copying from it would undo a change under way. */
  async setPlayback(change: Partial<Playback>, stops: readonly number[] = []): Promise<void> {
    if (change.playing) this.assertCanContinue();
    if (this.recording?.isRealTime) {
      if (change.playing === false) assertSupported(this.header, 'pause');
      if ((change.speed ?? 1) !== 1) assertSupported(this.header, 'speed');
      return;
    }
    await this.cluster.setPlayback(change, stops);
    this.playback = { ...this.playback, ...change };
  }

  /** Pauses and runs one node step or network event; with `due`, everything due at this instant. */
  async step(due: boolean, hidden?: readonly number[]): Promise<void> {
    this.assertCanContinue();
    assertSupported(this.header, 'step');
    await this.cluster.step(due, hidden);
    this.playback = { ...this.playback, playing: false };
  }

  async advance(by: number): Promise<number> {
    this.assertCanContinue();
    assertSupported(this.header, 'step');
    await this.pause();
    return this.cluster.advance(by);
  }

  /** Pauses the run, unless it follows the real clock. */
  async pause(): Promise<void> {
    if ((this.playback.playing || this.cluster.failure !== null) && !this.recording?.isRealTime)
      await this.setPlayback({ playing: false });
  }

  /**
   * Queries the replayer after `seq` events, and retries once it has caught up if it is behind.
   * @throws ReplayerRequestError if the replayer cannot answer.
   */
  async queryReplayer<T>(seq: number, ask: (replayer: ReplayerHandle) => Promise<T>): Promise<T> {
    try {
      return await ask(this.replayer);
    } catch (error) {
      if (!(error instanceof ReplayerRequestError) || this.#replayerLost) throw error;
      if (seq > (await this.cluster.status()).events) throw error;
      await this.timeline.waitForSeq(seq, CATCH_UP_MS);
      return ask(this.replayer);
    }
  }

  linearize(question: LinearizeQuery): Promise<Linearization> {
    this.#linearizeController.abort();
    const { signal } = (this.#linearizeController = new AbortController());
    return this.queryReplayer(question.seq, (replayer) => replayer.linearize(question, { signal }));
  }

  /** Makes the window open the run after the events up to `at` (µs). @param events how many the run has */
  async showPast(at: number, events: number): Promise<void> {
    let [low, high] = [0, events];
    while (low < high) {
      const middle = Math.ceil((low + high) / 2);
      if ((await this.replayer.eventsAround(middle, 0, 0)).at <= at) low = middle;
      else high = middle - 1;
    }
    this.pastSeq = low;
  }

  assertHasNode(node: NodeId): void {
    if (!canNodeExist(node, this.header)) throw new CommandError(noNodeText(node, this.header));
  }

  assertCanContinue(): void {
    if (this.readOnly !== '') throw new CommandError(this.readOnly);
    if (this.recording?.ended) throw new CommandError(this.recording.ended);
  }

  /** @throws CommandError unless the first `seq` events are known to match the original. */
  assertExact(seq: number): void {
    if (this.readOnly === '' || seq <= this.exactUpTo) return;
    const known = this.exactUpTo === 0 ? '' : ` Up to event ${this.exactUpTo} it is known to be exact: fork there.`;
    throw new CommandError(`${this.readOnly}${known}`);
  }

  /** Closes the threads and removes their storage. Pass `continues` if a successor owns the replayer. */
  async close(replayer: 'ends' | 'continues'): Promise<void> {
    this.#hasEnded = true;
    this.onFrame = () => {};
    this.onJournal = () => {};
    this.cluster.onProblem = () => {};
    if (replayer === 'ends') this.replayer.onProblem = () => {};
    await close(replayer === 'ends' ? [this.cluster, this.replayer] : [this.cluster], this.#engine, this.#directory);
  }

  /** Runs a request to the session's threads. Returns `null` if they have ended, or end before they reply. */
  async #unlessEnded<T>(ask: () => Promise<T>): Promise<T | null> {
    if (this.#hasEnded) return null;
    return ask().catch((error: unknown) =>
      this.#hasEnded || this.cluster.failure !== null ? null : Promise.reject(error),
    );
  }

  /** Reconnects the replayer to this session after a failed branch switch. */
  async #reclaimReplayer(): Promise<void> {
    this.replayer.onNews = this.timeline.take;
    const { run, expected } = this;
    const now = await this.cluster.snapshot();
    await this.replayer.load(now.run, now.end, { run, expectations: expected });
    this.cluster.follow(this.replayer.port());
  }

  #reportProblem(problem: MainProblem): void {
    if (this.#onProblem === null) this.#problems.push(problem);
    else this.#onProblem(problem);
  }
}

async function close(parts: readonly { close(): Promise<void> }[], engine: Engine, directory: string): Promise<void> {
  const closed = await Promise.allSettled(parts.map((part) => part.close()));
  for (const result of closed) if (result.status === 'rejected') engine.report(result.reason);
  await engine.discard(directory).catch(engine.report);
}
