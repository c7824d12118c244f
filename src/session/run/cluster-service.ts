/** Opens and replaces the window's run, and routes requests to it, without importing Electron. */
import { isEqual } from 'es-toolkit/predicate';
import type { CommandPlace, MainProblem, coreMessages, CoreArgument } from '../contract/contract.ts';
import type { StepsResults } from '../contract/steps.ts';
import { CommandError, type Command } from '#cluster/commands/commands.ts';
import type { SessionInfo, Playback } from '#cluster/events/frames.ts';
import type { Linearization } from '#cluster/checks/linearizability/linearization.ts';
import type { RunNote } from '#cluster/run-file/notes.ts';
import type { StagePlaces } from '#cluster/run-file/stage.ts';
import type { NodeInspection, RunHeader } from '#cluster/setup/run.ts';
import type { Comparison, MomentEvents, TimelineMoment } from '#cluster/replay/timeline.ts';
import type { AllowedLaunch } from '#cluster/threads/messages.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import type { Expected } from '#scenario/expectations/expect.ts';
import { programOf } from '#protocols/program/config.ts';
import { DialogHold } from '../files/dialog-hold.ts';
import type { DocumentFile, DocumentState } from '../files/document.ts';
import type { Recording } from './recording.ts';
import type { Engine, ReplayerHandle, SessionSnapshot } from './handles.ts';
import { RunDocument, type RunHost, type RunOrigin } from './run-document.ts';
import type { RunToLoad, RunExtras, RunStart, RunContents } from './run-start.ts';
import type { RunTree } from './run-tree.ts';
import { RunSession, type RunSessionOptions } from './session.ts';
import { stepsTextOf } from './step-editing.ts';
import { TaskCancelledError, Tasks } from '../tasks.ts';
import type { SystemFailure } from '#util/system-failure.ts';
import { turn } from '#util/system/turn.ts';
import type { Send } from '../contract/channels.ts';
import { isSameCommand } from '#util/system/home-folder.ts';

export interface ServiceOptions {
  readonly engine: Engine;
  readonly send: Send<typeof coreMessages>;
  onDocument(state: DocumentState): void;
  readonly directory: string;
  /** A unique name for this launch of the app, because folders of earlier launches may still exist. */
  readonly launch: string;
}

const NO_RUN = 'no run is open; start a new one';
const NO_CONSENT = 'this run needs a program that you have not allowed';

export class ClusterService {
  /** The time at which the latest request to play ends, if it has one. A change of speed keeps it. */
  #playsUntil: readonly number[] = [];
  readonly tasks: Tasks;
  readonly dialogHold: DialogHold;
  onRun: () => void = () => {};
  onLost: () => void = () => {};
  /** Obtains the user's consent to the program of an opened run. @throws TaskCancelledError if the user declines */
  askConsent: (header: RunHeader) => Promise<AllowedLaunch> = () => Promise.reject(new CommandError(NO_CONSENT));
  /** Brings a program that Synod builds up to date with its source. */
  rebuild: (launch: AllowedLaunch, header: RunHeader) => Promise<void> = () => Promise.resolve();
  /** Asks the user whether to discard changes that could not be autosaved. */
  mayDiscard: () => Promise<boolean> = () => Promise.resolve(true);
  readonly #options: ServiceOptions;
  #runs = 0;
  #tickets = 0;
  /** The ticket of the request that opened the current run. */
  #shownTicket = 0;
  #document: RunDocument | null = null;
  /** The user's own run, while a run that was opened aside is in front of it. */
  #behind: RunDocument | null = null;
  /** Makes operations that replace the run execute one at a time. */
  #queue: Promise<unknown> = Promise.resolve();
  #closed = false;
  #isAttached = false;
  readonly #problems: MainProblem[] = [];

  constructor(options: ServiceOptions) {
    this.#options = options;
    this.tasks = new Tasks((news) => options.send('task', news));
    this.dialogHold = new DialogHold(this.tasks);
  }

  /** The open run, without waiting for one that is being opened. @throws CommandError if there is none. */
  get document(): RunDocument {
    if (this.#document === null) throw new CommandError(NO_RUN);
    return this.#document;
  }

  get atRisk(): boolean {
    return [this.#document, this.#behind].some((one) => one?.atRisk);
  }

  get #isAsideAtRisk(): boolean {
    return this.#behind !== null && this.document.atRisk;
  }

  /** The open run or, if that was opened aside, the one behind it. @throws CommandError if there is none. */
  get ownDocument(): RunDocument {
    return this.#behind ?? this.document;
  }

  /** Numbers a request to open something, before any waiting. A request never replaces the run of a later one. */
  takeTicket(): number {
    return ++this.#tickets;
  }

  get shownTicket(): number {
    return this.#shownTicket;
  }

  isOvertaken(ticket: number): boolean {
    return ticket < this.#shownTicket;
  }

  /**
   * Closes the run that was opened aside, and shows the one behind it. Changes nothing on failure.
   * @param pastSeq the past moment at which to show it
   */
  async goBack(pastSeq?: number): Promise<SessionInfo> {
    if (this.#isAsideAtRisk) await this.#confirmDiscard();
    return this.#enqueue(async () => {
      const [aside, own] = [this.document, this.ownDocument];
      if (aside === own) return own.info;
      await aside.session.pause();
      [this.#document, this.#behind] = [own, null];
      try {
        await own.tree.reopen(pastSeq);
      } catch (error) {
        [this.#document, this.#behind] = [aside, own];
        throw error;
      }
      this.#options.onDocument(own.state);
      await aside.close();
      aside.session.close('ends').catch(this.#options.engine.report);
      this.onRun();
      return own.info;
    });
  }

  /**
   * Starts a run in place of the current one, which stays open on failure.
   * @throws Error if the threads or their storage cannot be created; TaskCancelledError if it is overtaken.
   */
  begin(start: RunStart): Promise<SessionInfo> {
    const { ticket = this.takeTicket() } = start;
    // Wait for the dialog to close before joining the queue, because the dialog's own requests use the same queue.
    if (this.dialogHold.isHeld) return this.dialogHold.released().then(() => this.begin({ ...start, ticket }));
    return this.#enqueue(async () => {
      if (this.isOvertaken(ticket)) throw new TaskCancelledError();
      const { title, header, headStart = 0, expected = null, launch } = start;
      const program = programOf(header);
      if (!isSameCommand(program?.command ?? '', launch?.command ?? '')) throw new CommandError(NO_CONSENT);
      if (start.isAside ? this.#isAsideAtRisk : this.atRisk) await this.#confirmDiscard();
      const { paused = false, speed = 1 } = program?.mode === 'wall-clock' ? {} : start;
      const playback = { playing: !paused, speed };
      const session = await RunSession.begin(this.#options.engine, {
        ...this.#startOf(title, expected, playback),
        header,
        headStart,
        launch,
      });
      session.warnOfWaitingAt(start.until ?? Infinity);
      // Boot the nodes so that a paused run has something to show.
      if (paused) await session.step(true).catch((error: unknown) => session.cluster.failure ?? Promise.reject(error));
      return this.#replace(session, start, ticket);
    });
  }

  /**
   * Loads a saved run, paused at its end. The current run keeps playing until the load succeeds.
   * @param what the progress title, such as `Opening duel.synod`
   * @throws Error if loading fails; TaskCancelledError if the user cancels, or it is overtaken.
   */
  async open(what: string, earlier: RunToLoad): Promise<SessionInfo> {
    const { run, end, title, expected, judge, launch, speed = 1, shown, ticket = this.takeTicket() } = earlier;
    const load = (): Promise<RunSession> =>
      this.tasks.run(what, async (control) => {
        const start = this.#startOf(title, expected, { playing: false, speed });
        const session = await RunSession.open(this.#options.engine, { ...start, launch }, { run, end }, judge, control);
        if (shown != null && shown < end.at) await session.showPast(shown, end.seq).catch(this.#options.engine.report);
        return session;
      });
    const install = async (loaded: RunSession | null): Promise<SessionInfo> => {
      // The window ignores a run with a lower number than the one that it shows.
      const isCurrent = loaded !== null && loaded.run > (this.#session?.run ?? 0);
      if (!isCurrent || this.isOvertaken(ticket)) await loaded?.close('ends');
      if (this.isOvertaken(ticket)) throw new TaskCancelledError();
      return this.#replace(isCurrent ? loaded : await load(), earlier, ticket);
    };
    // A window that attaches while the very first run loads waits for it.
    if (this.#document === null) return this.#enqueue(() => install(null));
    if (this.dialogHold.isHeld) await this.dialogHold.released();
    const isAtRisk = earlier.isAside ? this.#isAsideAtRisk : this.atRisk;
    if (isAtRisk) await this.#confirmDiscard();
    const session = await load();
    try {
      // A dialog may have opened during the load.
      if (this.dialogHold.isHeld) await this.dialogHold.released();
    } catch (error) {
      await session.close('ends');
      throw error;
    }
    if (this.#closed) await session.close('ends');
    return this.#enqueue(() => install(session));
  }

  async info(): Promise<SessionInfo> {
    await this.#queue;
    return this.document.info;
  }

  /** Describes the current run and starts its frames. The first frame has a snapshot. */
  async attach(): Promise<SessionInfo> {
    try {
      const session = await this.#current();
      await session.cluster.attach().catch((error: unknown) => this.#session === session && Promise.reject(error));
      // The run was replaced while its threads started.
      if (this.#session !== session) return await this.attach();
      // Send the timeline after the reply, so that the window already knows the run.
      void turn().then(() => this.#sendTimeline(session));
      return this.document.info;
    } finally {
      this.#isAttached = true;
      for (const problem of this.#problems.splice(0)) this.#options.send('problem', problem);
    }
  }

  showProblem(problem: MainProblem): void {
    if (this.#isAttached) this.#options.send('problem', problem);
    else this.#problems.push(problem);
  }

  logFailure(failure: SystemFailure): void {
    this.#options.engine.logFailure?.(failure);
  }

  /** @param rest further commands of the same gesture. They run at the same moment, and one undo takes back all */
  async command(command: Command, rest: readonly Command[] = []): Promise<CommandPlace> {
    // Only the engine may journal these commands.
    const types = [command, ...rest].map(({ type }) => type);
    if (types.includes('died'))
      throw new CommandError('only a node can report its own failure; to stop a node, crash it');
    if (types.includes('output')) throw new CommandError('only a program can print its output');
    const onStarted = this.#document?.expectEdit();
    let applying: Promise<CommandPlace>;
    try {
      await this.#sessionWithConsent();
      applying = this.document.command(command, rest);
    } finally {
      onStarted?.();
    }
    const place = await applying;
    if (this.#isAttached && this.#document !== null) this.#options.send('undoLabels', this.#document.tree.undoLabels);
    return place;
  }

  /** @returns the number of the last frame sent so far. Every later frame shows the result of the change. */
  async setPlayback(change: CoreArgument<'playback:set'>): Promise<number> {
    const session = await (change.playing === true ? this.#sessionWithConsent() : this.#current());
    const { playing, speed } = change;
    // Pass the times of the notes' questions to the router thread, so that it pauses there. The window would react too
    // late: a fast run would already have shown the answer.
    const questions = this.document.tree.notes.flatMap(({ at, answers }) => (answers === undefined ? [] : at));
    if (change.playing !== undefined) this.#playsUntil = change.until === undefined ? [] : [change.until];
    const given = { ...(playing !== undefined && { playing }), ...(speed !== undefined && { speed }) };
    await session.setPlayback(given, [...questions, ...this.#playsUntil]);
    return session.lastFrame;
  }

  async step(due = false, hidden?: readonly number[]): Promise<null> {
    await (await this.#sessionWithConsent()).step(due, hidden);
    return null;
  }

  async advance(by: number): Promise<number> {
    return (await this.#sessionWithConsent()).advance(by);
  }

  /** The recording of the open run. @throws CommandError if its nodes are not a user's program */
  async recording(): Promise<Recording> {
    const { recording } = await this.#current();
    if (recording === null) throw new CommandError('this run has no program of yours; choose one under New run');
    return recording;
  }

  /** The command and folder of the open run's program. @throws TaskCancelledError if the user is asked, and declines */
  async programLaunch(): Promise<AllowedLaunch> {
    const recording = await this.recording();
    // Asking for consent builds too.
    if (recording.launch !== null) await this.rebuild(recording.launch, recording.run.header);
    const launch = await recording.ensureConsent(this.askConsent);
    if (recording !== (await this.#current()).recording) throw new TaskCancelledError();
    return launch;
  }

  /** Pauses the run once at a virtual time, µs; `null` cancels. */
  async pauseAt(at: number | null): Promise<void> {
    await (await this.#current()).cluster.pauseAt(at);
  }

  /** Returns the current branch and its position. Unlike `snapshot`, does not wait for the replayer. */
  async position(run?: number): Promise<SessionSnapshot> {
    return (await this.#current(run)).snapshot();
  }

  /** Returns the open run's notes and island positions, if that run has this header. */
  extrasOf(header: RunHeader): RunExtras {
    return isEqual(this.#session?.header, header) ? this.document.extras : {};
  }

  /** The file of the open run, if the run has this header and only one branch. */
  singleBranchFileOf(header: RunHeader): DocumentFile | null {
    return isEqual(this.#session?.header, header) && this.document.tree.list().length === 1 ? this.document.file : null;
  }

  /** Stops the commands given so far from counting as user work, which would keep the run under Recent runs. */
  forgetCommands(): void {
    this.#document?.forgetCommands();
  }

  async inspect(node: NodeId): Promise<NodeInspection> {
    const session = await this.#current();
    session.assertHasNode(node);
    return session.cluster.inspect(node);
  }

  /** Returns a past moment, and pauses the run unless `pause` is false. */
  seek(query: CoreArgument<'timeline:seek'>): Promise<TimelineMoment> {
    return this.#readPast(query, (replayer) => replayer.seek(query.seq, query.before, query.after));
  }

  eventsAround(query: CoreArgument<'timeline:events'>): Promise<MomentEvents> {
    return this.#readPast(query, (replayer) => replayer.eventsAround(query.seq, query.before, query.after));
  }

  async #readPast<T>(
    { run, seq, pause }: CoreArgument<'timeline:seek'>,
    ask: (replayer: ReplayerHandle) => Promise<T>,
  ): Promise<T> {
    const session = await this.#current(run);
    const read = (): Promise<T> => session.queryReplayer(seq, ask);
    if (pause === false) return read();
    const { playback } = session;
    await session.pause();
    try {
      return await read();
    } catch (error) {
      await session.setPlayback(playback);
      throw error;
    }
  }

  async overview(run: number) {
    return (await this.#current(run)).queryReplayer(0, (replayer) => replayer.overview());
  }

  async periodsUpTo({ run, skip, ...place }: CoreArgument<'timeline:periods'>) {
    return (await this.#current(run)).queryReplayer(place.seq, (replayer) => replayer.periods(place, skip));
  }

  async serviceUpTo({ run, ...place }: CoreArgument<'timeline:service'>) {
    return (await this.#current(run)).queryReplayer(place.seq, (replayer) => replayer.service(place));
  }

  async costUpTo({ run, seq }: CoreArgument<'timeline:cost'>) {
    return (await this.#current(run)).queryReplayer(seq, (replayer) => replayer.cost(seq));
  }

  async inspectPast({ run, seq, node }: CoreArgument<'timeline:inspect'>): Promise<NodeInspection> {
    const session = await this.#current(run);
    session.assertHasNode(node);
    return session.queryReplayer(seq, (replayer) => replayer.inspect(seq, node));
  }

  async linearize({ run, ...question }: CoreArgument<'history:linearize'>): Promise<Linearization> {
    return (await this.#current(run)).linearize(question);
  }

  fork({ run, seq, ...options }: CoreArgument<'branch:fork'>): Promise<SessionInfo> {
    return this.#editTree(async (tree) => {
      this.#sessionOf(run);
      await tree.fork(seq, options);
      return this.document.info;
    });
  }

  async stepsText(): Promise<StepsResults['steps:text']> {
    const session = await this.#current();
    return stepsTextOf(session, this.document.tree.written);
  }

  /** Resolves when the draft is on disk. @throws CommandError if another run is open by now. */
  async setStepsDraft({ run, draft }: CoreArgument<'steps:draft'>): Promise<null> {
    this.#sessionOf(run);
    await this.document.editTree((tree) => tree.setDraft(draft ?? undefined), Boolean);
    return null;
  }

  async playSteps({ text, fromStart }: CoreArgument<'steps:play'>): Promise<StepsResults['steps:play']> {
    (await this.#sessionWithConsent()).assertCanContinue();
    const play = async () => ({ ...(await this.document.playSteps(text, fromStart)), session: this.document.info });
    return this.#editTree(play, ({ isRead }) => isRead);
  }

  switchTo(branch: number): Promise<SessionInfo> {
    return this.#editTree((tree) => tree.switchTo(branch).then(() => this.document.info));
  }

  async rename(branch: number, name: string): Promise<null> {
    await this.#editTree((tree) => tree.rename(branch, name));
    return null;
  }

  async delete(branch: number): Promise<null> {
    await this.#editTree((tree) => tree.delete(branch));
    return null;
  }

  async compare(a: number, b: number): Promise<Comparison> {
    await this.#queue;
    return this.document.tree.compare(a, b);
  }

  /** @returns the undone action as a noun phrase; empty if there is none. */
  undo(deleted?: number): Promise<string> {
    return this.#retrace((tree) => tree.undo(deleted));
  }

  /** @returns the redone action as a noun phrase; empty if there is none. */
  redo(): Promise<string> {
    return this.#retrace((tree) => tree.redo());
  }

  async #retrace(change: (tree: RunTree) => Promise<string>): Promise<string> {
    const label = await this.#editTree(change, Boolean);
    // Undoing an edit of the notes starts no new session, which would bring them to the window.
    if (this.#document !== null) this.#options.send('notes', [...this.#document.tree.notes]);
    return label;
  }

  /** Resolves when the notes are on disk. @throws CommandError if another run is open by now. */
  async setNotes(run: number, notes: readonly RunNote[]): Promise<null> {
    this.#sessionOf(run);
    await this.document.setNotes(notes);
    this.#sendBranches();
    return null;
  }

  /** Records the islands' positions on the stage. Ignored unless `run` is the open run. */
  setPlaces(run: number, places: StagePlaces): null {
    if (run === this.#session?.run) this.document.setView({ stage: places });
    return null;
  }

  /** Returns the open run with all its branches. If the run is being replaced, waits for that to finish first. */
  async snapshot(): Promise<RunContents> {
    await this.#queue;
    return this.document.contents();
  }

  async isJournaled(run: number): Promise<boolean> {
    return run === this.#session?.run && this.document.isJournaled();
  }

  /** Acknowledges a frame. Ignored unless `run` is the open run. */
  acknowledge(run: number, frame: number): null {
    if (this.#session?.run === run) this.#session.cluster.acknowledge(frame);
    return null;
  }

  async close(): Promise<void> {
    this.#closed = true;
    this.tasks.cancelAll();
    await this.#queue;
    const open = [this.#document, this.#behind].filter((one) => one !== null);
    await Promise.all(open.map((one) => one.close()));
    this.#document = this.#behind = null;
    await Promise.all(open.map(({ session }) => session.close('ends')));
  }

  #enqueue<T>(work: () => Promise<T>): Promise<T> {
    const change = this.#queue.then(() => {
      if (this.#closed) throw new CommandError('Synod is closing');
      return work();
    });
    this.#queue = change.catch(() => undefined);
    return change;
  }

  #startOf(title: string, expected: Expected | null, playback: Playback): RunSessionOptions {
    const run = ++this.#runs;
    return {
      run,
      title,
      expected,
      directory: `${this.#options.directory}/${this.#options.launch}-${run}`,
      playback,
      isFirst: this.#document === null,
    };
  }

  #editTree<T>(change: (tree: RunTree) => T | Promise<T>, hasChanged?: (result: T) => boolean): Promise<T> {
    const onStarted = this.#document?.expectEdit();
    return this.#enqueue(async () => {
      const applying = this.document.editTree(change, hasChanged);
      onStarted?.();
      const result = await applying;
      this.#sendBranches();
      return result;
    }).finally(onStarted);
  }

  /** @throws TaskCancelledError if the user keeps the open run. */
  async #confirmDiscard(): Promise<void> {
    if (!(await this.mayDiscard())) throw new TaskCancelledError();
  }

  async #replace(session: RunSession, origin: RunOrigin, ticket: number): Promise<SessionInfo> {
    this.#shownTicket = ticket;
    const { engine, onDocument, send } = this.#options;
    const before = this.#document;
    const behind = origin.isAside ? (this.#behind ?? before) : null;
    const ended = [before, this.#behind].filter((one) => one !== null).filter((one) => one !== behind);
    await behind?.session.pause();
    for (const one of ended) await one.close();
    this.#behind = behind;
    const host: RunHost = {
      engine,
      tasks: this.tasks,
      startOf: (...given) => this.#startOf(...given),
      showProblem: (problem) => this.showProblem(problem),
      show: (next) => this.#show(next),
      onLost: () => this.onLost(),
      onRenamed: () => this.#document === document && this.#sendBranches(),
      onChange: (cause) => {
        if (this.#document !== document) return;
        onDocument(document.state);
        if (!this.#isAttached) return;
        send('edited', document.state.edited);
        // The window shows the name of the file.
        if (cause === 'save') send('session', document.info);
      },
    };
    const document = (this.#document = new RunDocument(host, session, origin));
    onDocument(document.state);
    await this.#show(session);
    if (before !== null) this.onRun();
    for (const one of ended) one.session.close('ends').catch(engine.report);
    return document.info;
  }

  /** Switches the window to a session: sends its info before its frames, and no more frames of the previous one. */
  async #show(session: RunSession): Promise<void> {
    const { send } = this.#options;
    session.onFrame = (frame) => {
      if (this.#session === session) send('frame', frame);
    };
    if (session.recording !== null)
      session.recording.onEnded = () => {
        if (this.#isAttached && this.#session === session) send('session', this.document.info);
      };
    session.timeline.onNews = (news) => {
      if (this.#session !== session) return;
      if (this.#isAttached) send('timeline', news);
      this.document.tree.takeNews(news);
    };
    void this.document.tree.updateName();
    if (this.#isAttached) send('session', this.document.info);
    // Send problems only after the `session` message, which clears those that the window shows.
    session.onProblem = (problem) => this.showProblem(problem);
    if (!this.#isAttached) return;
    this.#sendTimeline(session);
    await session.cluster.attach();
  }

  #sendTimeline(session: RunSession): void {
    if (this.#session !== session) return;
    this.#options.send('edited', this.document.state.edited);
    this.#sendBranches();
    const past = session.timeline.all;
    if (past !== null) this.#options.send('timeline', past);
  }

  #sendBranches(): void {
    if (!this.#isAttached) return;
    this.#options.send('branches', this.document.tree.list());
    this.#options.send('undoLabels', this.document.tree.undoLabels);
  }

  get #session(): RunSession | undefined {
    return this.#document?.session;
  }

  /** Waits for a pending change of run. @throws CommandError if `run` is no longer open. */
  async #current(run?: number): Promise<RunSession> {
    await this.#queue;
    return this.#sessionOf(run);
  }

  async #sessionWithConsent(): Promise<RunSession> {
    const session = await this.#current();
    if (session.recording?.launch !== null) return session;
    session.assertCanContinue();
    await this.programLaunch();
    return session;
  }

  #sessionOf(run?: number): RunSession {
    const { session } = this.document;
    if (run === undefined || run === session.run) return session;
    throw new CommandError(`run ${run} has ended; run ${session.run} is open now`);
  }
}
