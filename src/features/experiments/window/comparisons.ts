/** Opens, closes and controls the window's comparison, without importing Electron. */
import {
  type ComparisonDocument,
  type ComparisonInfo,
  type ComparisonStory,
  type compareMessages,
  type CompareOutput,
} from './compare-contract.ts';
import type { MainProblem } from '#session/contract/contract.ts';
import type { SessionInfo, Playback } from '#cluster/events/frames.ts';
import { DEMO_CLIENT } from '#cluster/client/client-settings.ts';
import { CommandError } from '#cluster/commands/command-error.ts';
import type { RunFile } from '#cluster/run-file/run-file.ts';
import type { StagePlaces } from '#cluster/run-file/stage.ts';
import { createHeader } from '#cluster/setup/run.ts';
import { comparisonStories } from '#scenario/comparisons/comparison-stories.ts';
import type { LiveData } from './serve-comparison.ts';
import type { ComparedCommandResult, ComparisonEdit, FrameNumber, LiveRequests } from '../compare/live.ts';
import type { ComparedStart } from '../compare/run/cluster.ts';
import { sharedExpectations, comparisonStartOf, type ComparisonStart } from '../compare/run/start.ts';
import { completeNetwork } from '#cluster/network/settings.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { comparisonText } from '#scenario/comparisons/comparison-text.ts';
import { clustersIn, titlesOf } from '#scenario/comparisons/comparison.ts';
import type { RunList } from '#session/jobs/run-list.ts';
import { experiments } from '#scenario/experiments.ts';
import type { DocumentState } from '#session/files/document.ts';
import type { Atlas } from './atlas.ts';
import { BackgroundJob } from './background-job.ts';
import { UNTIL_DEFAULT } from '../sweep/limits.ts';
import { specOf } from '../repeat/form.ts';
import { FIRST_FORM, Repeats, type RepeatBase, type SweepStore } from './repeats.ts';
import type { ClusterService } from '#session/run/cluster-service.ts';
import type { ComparisonThread, ComparisonListener } from './comparison-thread.ts';
import { OpenComparison, type OpenComparisonOptions } from './open-comparison.ts';
import { ResumingComparison } from './resuming-comparison.ts';
import { judgeReplay } from '#session/run/runs.ts';
import { TaskCancelledError } from '#session/tasks.ts';
import { deploymentFor } from '#cluster/setup/deployment.ts';
import type { RunToLoad } from '#session/run/run-start.ts';
import { applyPresets } from '#cluster/setup/presets.ts';
import { longestRoundTrip } from '#cluster/setup/timer-presets.ts';
import type { JournalStore } from '#session/files/journal-store.ts';
import { isThreadFailure, threadFailure } from '#util/system/computer-failures.ts';
import type { Send } from '#session/contract/channels.ts';

export interface ComparisonDeps {
  readonly service: Pick<
    ClusterService,
    'begin' | 'open' | 'isJournaled' | 'tasks' | 'showProblem' | 'setPlayback' | 'dialogHold'
  >;
  readonly journals: JournalStore;
  readonly version: string;
  start(data: LiveData, listener: ComparisonListener): ComparisonThread;
  readonly runList: RunList;
  readonly sweepCache: SweepStore;
  mayDiscard(): Promise<boolean>;
  readonly send: Send<typeof compareMessages>;
  report(error: unknown): void;
}

function threadLostProblem(cause: Error, isUnstored: boolean): MainProblem {
  const why = isThreadFailure(cause) ? threadFailure('Its thread', cause).message : 'Its thread exited unexpectedly.';
  const advice = isUnstored
    ? 'Recent runs has only the changes from before its autosave failed.'
    : 'Restore it from Recent runs.';
  return { title: 'The comparison has ended', detail: `${why} ${advice}` };
}

/** Cached, because *Find* asks whenever it opens, and listing parses every file. */
let listedStories: readonly ComparisonStory[] | undefined;

const LIBRARY = { ...experiments, ...comparisonStories };

export class Comparisons {
  readonly repeats: Repeats;
  #atlas: Promise<Atlas> | undefined;
  readonly #parts: ComparisonDeps;
  #count = 0;
  #closing: Promise<unknown> = Promise.resolve();
  #open: OpenComparison | null = null;
  #isShown = false;
  /** Called when `shownState` may have changed. */
  onShownState: () => void = () => {};
  /** Called when a comparison or branch closes, which may change the recent runs. */
  onEnd: () => void = () => {};

  constructor(parts: ComparisonDeps) {
    this.#parts = parts;
    const job = new BackgroundJob(parts, 'the repeat');
    this.repeats = new Repeats(job, parts.sweepCache, (shown) => this.#repeatBase(shown?.at ?? null));
  }

  /**
   * Returns the atlas, which runs every protocol on a set of network graphs. It is loaded on demand, because listing
   * those graphs would delay the start of the app.
   */
  atlas(): Promise<Atlas> {
    return (this.#atlas ??= import('./atlas.ts').then(
      (module) => new module.Atlas(new BackgroundJob(this.#parts, 'the atlas')),
    ));
  }

  /**
   * Opens a comparison and pauses the window's run. On failure, the previous comparison stays open.
   * @throws TaskCancelledError if the user cancels; CommandError if a saved cluster does not replay.
   */
  async begin(begin: OpenComparisonOptions, paused = false): Promise<ComparisonInfo> {
    const { service } = this.#parts;
    await service.dialogHold.released();
    await this.#confirmDiscard();
    const open = this.#start(
      begin,
      !paused && begin.sweep === undefined && begin.saved === undefined && !begin.notes?.length,
    );
    try {
      await service.tasks.run('Opening the comparison', (control) => open.load(control));
      // A dialog may have opened during the load.
      await service.dialogHold.released();
    } catch (error) {
      await Promise.all([open.interrupt(), open.thread.close()]);
      throw error;
    }
    await service.setPlayback({ playing: false }).catch(() => undefined);
    // Another comparison may open during the await.
    while (this.#open !== null) await this.close();
    this.#open = open;
    this.#sendInfo();
    await open.syncJournal();
    return open.info;
  }

  #start(begin: OpenComparisonOptions, playing: boolean): OpenComparison {
    const { service, journals, version, send, report } = this.#parts;
    const comparison = ++this.#count;
    const playback: Playback = { playing, speed: begin.speed ?? 1 };
    const thread = new ResumingComparison(
      this.#parts,
      { comparison, starts: begin.starts, playback },
      {
        frames: ({ frames }) => send('compared-frames', { comparison, frames }),
        news: ({ news }) => {
          if (this.#open !== open) return;
          send('compared', news);
          open.journalSoon();
        },
        onLost: (reason) => {
          report(reason);
          if (this.#open !== open) return;
          this.#open = null;
          void this.repeats.clear();
          this.#sendInfo();
          service.showProblem(threadLostProblem(reason, open.atRisk));
          void open.interrupt().then(this.onEnd);
        },
      },
    );
    const open: OpenComparison = new OpenComparison(begin, {
      comparison,
      playback,
      thread,
      journals,
      version,
      report,
      onProblem: (problem) => service.showProblem(problem),
      onChange: () => this.#open === open && this.#sendInfo(),
    });
    return open;
  }

  /** Opens a comparison or, if it has one cluster, a run whose *Repeat* has the form of its sweep. */
  async open(start: ComparisonStart & Pick<OpenComparisonOptions, 'file' | 'isOriginal'>): Promise<SessionInfo | null> {
    if (start.starts.length > 1) return this.begin(start).then(() => null);
    const { service } = this.#parts;
    const { about, sweep, until, speed, notes = [], source, comments, isOriginal = false } = start;
    const { title: own, header, expected } = start.starts[0]!;
    const title = start.title || own;
    const extras = { notes, ...(sweep && { repeat: { ...sweep, until: until || UNTIL_DEFAULT } }) };
    const saved = start.saved?.clusters[0];
    if (saved === undefined)
      return service.begin({
        title,
        about,
        header,
        expected,
        speed,
        extras,
        comments,
        paused: true,
        ...(source && { source }),
      });
    // The run is not linked to the file, so saving it cannot replace a comparison with a run.
    return service.open(`Opening ${title}`, {
      ...runToLoad(saved, { title, expected }),
      about,
      speed,
      shown: start.saved!.shown,
      // The run takes the comparison's place under Recent runs.
      edited: isOriginal,
      recent: isOriginal,
      extras: { ...(saved.stage && { stage: saved.stage }), ...extras },
    });
  }

  /** Opens a comparison from the dialog's choices. @throws ProtocolError if they are invalid. */
  beginFromChoices({
    clusters,
    nodes,
    clients,
    seed,
    network,
    paused,
    speed = 1,
    transport,
    ...deployment
  }: CompareOutput<'compare:new'>): Promise<ComparisonInfo> {
    const titles = titlesOf(clusters);
    const roundTrip = longestRoundTrip(completeNetwork(network), deployment.regions);
    const starts = clusters.map(({ mutant, ...choice }, index): ComparedStart => {
      const protocol = protocolNamed(choice.protocol);
      const header = createHeader(protocol, {
        nodes,
        seed,
        network: completeNetwork(network),
        ...deploymentFor(protocol, deployment),
        ...applyPresets({ transport, ...choice }, roundTrip),
        ...(mutant !== undefined && { mutant }),
        // As in a new run, proposals come at a steady pace, so that they do not duel by accident.
        ...(protocol.propose !== null && { client: DEMO_CLIENT }),
        ...(clients !== undefined && protocol.clients > 0 && { clients }),
      });
      return { title: titles[index]!, header, expected: null };
    });
    return this.begin({ title: '', about: '', starts, speed, isOriginal: true }, paused);
  }

  get stories(): readonly ComparisonStory[] {
    return (listedStories ??= Object.keys(LIBRARY).map((name) => {
      const { title, about, sweep } = storyNamed(name);
      return { name, title, about, isExperiment: sweep !== undefined };
    }));
  }

  async beginStory(name: string): Promise<ComparisonInfo | null> {
    return (await this.open(storyNamed(name))) === null ? this.state : null;
  }

  get state(): ComparisonInfo | null {
    return this.#open?.info ?? null;
  }

  /** The state for the window title; `null` unless a comparison covers the run. */
  get shownState(): DocumentState | null {
    if (this.#open === null || !this.#isShown) return null;
    const { state, starts } = this.#open;
    return { ...state, title: state.title || starts.map(({ title }) => title).join(', ') };
  }

  setShown(isShown: boolean): null {
    this.#isShown = isShown;
    this.onShownState();
    return null;
  }

  get document(): OpenComparison {
    if (this.#open === null) throw new CommandError('no comparison is open');
    return this.#open;
  }

  get thread(): ComparisonThread {
    return this.document.thread;
  }

  /** Whether closing would drop work that neither a file nor the autosave has. */
  get atRisk(): boolean {
    return this.#open?.atRisk === true;
  }

  /** Whether the comparison with this number is still open and fully autosaved. */
  isJournaled(comparison: number): boolean {
    return this.#open?.number === comparison && !this.#open.isJournalFailing;
  }

  async attach(cluster: number): Promise<SessionInfo> {
    const open = this.document;
    await open.thread.ask('attach', { cluster });
    return open.sessionOf(cluster);
  }

  async command(what: CompareOutput<'compare:command'>): Promise<ComparedCommandResult> {
    const followed = await this.document.command(what);
    if (followed.isKept === true) this.onEnd();
    return followed;
  }

  undo(what: CompareOutput<'compare:undo'>): Promise<ComparisonEdit | null> {
    return this.document.undo(what);
  }

  /** @throws CommandError if another comparison has been opened since. */
  async setNotes({ comparison, notes }: CompareOutput<'compare:notes'>): Promise<ComparisonDocument> {
    const open = this.document;
    if (open.number !== comparison) throw new CommandError('this comparison was closed, and another is open now');
    await open.setNotes(notes);
    return open.info.document;
  }

  setPlaces(cluster: number, places: StagePlaces): null {
    this.#open?.setPlaces(cluster, places);
    return null;
  }

  /** @returns each cluster's last frame sent so far. Every later frame shows the result of the change. */
  async setPlayback(change: LiveRequests['playback']['argument']): Promise<FrameNumber[]> {
    const { thread } = this.document;
    await thread.ask('playback', change);
    return thread.lastFrames;
  }

  acknowledge(frames: readonly FrameNumber[]): null {
    this.#open?.thread.acknowledge(frames);
    return null;
  }

  /** Replays one cluster's run, verifies its digest and opens it as the window's run. */
  async openAsRun(cluster: number): Promise<SessionInfo> {
    const { starts, thread, notes } = this.document;
    await thread.ask('playback', { playing: false });
    const live = (await thread.ask('runs', null))[cluster] ?? throwNoSuchCluster();
    const start = starts[cluster]!;
    return this.#parts.service.open(`Opening ${start.title}`, { ...runToLoad(live, start), extras: { notes } });
  }

  /** @param shown a past moment, µs */
  async #repeatBase(shown: number | null): Promise<RepeatBase> {
    const open = this.document;
    const { title, about, until } = open.begin;
    const runs = await open.thread.ask('runs', null);
    const clusters = open.starts.map(({ title: own, expected }, i) => {
      const { run, end } = runs[i]!;
      if (shown === null) return { title: own, expected, run, end };
      const journal = run.journal.filter(({ at }) => at < shown);
      return { title: own, expected, run: { ...run, journal }, end: { at: Math.floor(shown), seq: null } };
    });
    const { sweep = { vary: {}, seeds: FIRST_FORM.seeds }, until: kept } = open.lastSweep;
    // A comparison that has not been played yet is as long as its file says.
    const length = kept ?? (runs[0]!.end.at === 0 ? until : null);
    return {
      title: title || 'Comparison',
      about,
      clusters,
      isPast: shown !== null,
      form: { ...sweep, ...(length && { until: length }) },
      // As in the terminal, a sweep begins with the seed of its file.
      firstSeed: ({ vary }) => (Object.keys(vary).length === 0 ? FIRST_FORM.seed : clusters[0]!.run.header.seed),
      keep: (form) => open.setSweep({ sweep: specOf(form), until: form.until ?? clusters[0]!.end.at }),
    };
  }

  async scenario(): Promise<string> {
    const { begin, starts, thread, notes } = this.document;
    const runs = await thread.ask('runs', null);
    const compared = starts.map(({ title }, i) => ({ title, run: runs[i]!.run }));
    const until = runs[0]!.end.at;
    return comparisonText(
      begin.title || 'Comparison',
      compared,
      until,
      { about: begin.about, notes },
      sharedExpectations(starts, until),
    );
  }

  /** @throws TaskCancelledError if the autosave is failing and the user keeps the comparison open. */
  async closeWithConsent(): Promise<null> {
    await this.#confirmDiscard();
    return this.close();
  }

  async #confirmDiscard(): Promise<void> {
    if (this.atRisk && !(await this.#parts.mayDiscard())) throw new TaskCancelledError();
  }

  /** Resolves when every comparison that was closed is on disk. */
  async close(): Promise<null> {
    const open = this.#open;
    this.#open = null;
    const stored = this.repeats.clear();
    void this.#atlas?.then(({ job }) => job.cancel());
    if (open !== null) this.#closing = Promise.all([this.#closing, stored, this.#end(open)]);
    await this.#closing;
    return null;
  }

  #sendInfo(): void {
    this.#parts.send('comparison', this.state);
    this.onShownState();
  }

  async #end(open: OpenComparison): Promise<void> {
    this.#sendInfo();
    await open.close();
    await open.thread.close();
    this.onEnd();
  }
}

function runToLoad(
  { run, end, digest, marks }: Pick<RunFile, 'run' | 'end' | 'digest' | 'marks'>,
  { title, expected }: Pick<ComparedStart, 'title' | 'expected'>,
): RunToLoad {
  const judge: RunToLoad['judge'] = (loaded) => judgeReplay(loaded, { digest, marks, readOnly: '' });
  return { title, run, end, expected, branches: null, edited: true, judge };
}

function storyNamed(name: string): ComparisonStart {
  if (!Object.hasOwn(LIBRARY, name)) throw new CommandError(`there is no story “${name}”`);
  return comparisonStartOf(clustersIn(LIBRARY[name]!, `${name}.yaml`), null, 1);
}

function throwNoSuchCluster(): never {
  throw new CommandError('there is no such cluster in this comparison');
}
