import { isEqual } from 'es-toolkit/predicate';
import type { SessionInfo, Playback } from '#cluster/events/frames.ts';
import { inverseOf, noteEditOf, withEdit } from '#cluster/run-file/note-edit.ts';
import type { RunNote } from '#cluster/run-file/notes.ts';
import type { StagePlaces } from '#cluster/run-file/stage.ts';
import type { ComparedStart } from '../compare/run/cluster.ts';
import { comparisonFileText, type ComparisonFile } from '#scenario/comparisons/comparison-file.ts';
import type { ComparisonStart } from '../compare/run/start.ts';
import type { ComparisonEdit, ComparedCommandResult } from '../compare/live.ts';
import type { ComparisonInfo, CompareOutput } from './compare-contract.ts';
import type { MainProblem } from '#session/contract/contract.ts';
import { ComparisonJournal } from '#session/files/comparison-journal.ts';
import { proofSummaryOf } from '#protocols/proofs.ts';
import { writtenExpectations } from '#scenario/run-file.ts';
import { UNTIL_DEFAULT } from '../sweep/limits.ts';
import type { ResumingComparison } from './resuming-comparison.ts';
import { Document, type DocumentFile } from '#session/files/document.ts';
import type { TaskControl } from '#session/tasks.ts';
import type { JournalStore } from '#session/files/journal-store.ts';

/** The title and description are empty unless a file supplied them. */
export interface OpenComparisonOptions extends Omit<ComparisonStart, 'seed' | 'until' | 'remarks'> {
  readonly until?: number | null;
  readonly file?: DocumentFile;
  /**
   * Whether the comparison did not come from a file. If so, it is kept under Recent runs even if the user gives no
   * command.
   */
  readonly isOriginal?: boolean;
}

interface OpenComparisonDeps {
  readonly comparison: number;
  readonly playback: Playback;
  readonly thread: ResumingComparison;
  readonly journals: JournalStore;
  readonly version: string;
  onProblem(problem: MainProblem): void;
  onChange(): void;
  report(error: unknown): void;
}

export class OpenComparison extends Document<ComparisonFile> {
  readonly begin: OpenComparisonOptions;
  readonly starts: readonly ComparedStart[];
  readonly thread: ResumingComparison;
  readonly #journal: ComparisonJournal;
  /** The positions of each cluster's islands on the stage. */
  readonly #places: StagePlaces[];
  #notes: readonly RunNote[] = [];
  #lastSweep: Pick<ComparisonFile, 'sweep' | 'until'>;
  /** Cached so that the contents remain available after the thread closes. */
  #lastContents: ComparisonFile | null = null;
  /** Settles once every branch that a command has replaced is stored. */
  #commands: Promise<unknown> = Promise.resolve();
  /** Stores each of the replaced branches that the disk has refused so far. */
  readonly #unstored: (() => Promise<void>)[] = [];
  #isInterrupted = false;
  readonly #parts: OpenComparisonDeps;

  constructor(begin: OpenComparisonOptions, parts: OpenComparisonDeps) {
    const { title, file = null, isOriginal = false } = begin;
    super({ kind: 'comparison', title, file, edited: isOriginal, hasWork: isOriginal, onChange: parts.onChange });
    this.begin = begin;
    this.#parts = parts;
    this.starts = begin.starts;
    this.thread = parts.thread;
    this.#lastSweep = begin.sweep === undefined ? {} : { sweep: begin.sweep, until: begin.until || UNTIL_DEFAULT };
    this.#places = begin.starts.map((_, i) => begin.saved?.clusters[i]?.stage ?? []);
    const snapshot = async () => {
      const contents = await this.contents();
      // Wait until every branch that a command replaced has its own journal. Until then, this journal holds the only
      // copy.
      await this.#commands;
      for (; this.#unstored.length > 0; this.#unstored.shift()) await this.#unstored[0]!();
      return { ...this.#record(contents), savedCopy: this.savedCopy };
    };
    this.#journal = new ComparisonJournal({ ...parts, slot: parts.journals.comparisonSlot(), snapshot });
  }

  get number(): number {
    return this.#parts.comparison;
  }

  get notes(): readonly RunNote[] {
    return this.#notes;
  }

  get info(): ComparisonInfo {
    const { title, about } = this.begin;
    return {
      comparison: this.#parts.comparison,
      title,
      about,
      isExperiment: this.begin.sweep !== undefined && this.begin.saved === undefined,
      hasExpectations: this.starts.some(({ expected }) => expected !== null),
      document: { file: this.fileName, edited: this.state.edited, notes: this.notes },
      clusters: this.starts.map((start, index) => ({ title: start.title, session: this.sessionOf(index) })),
    };
  }

  sessionOf(index: number): SessionInfo {
    const { title, header } = this.starts[index]!;
    return {
      run: index + 1,
      header,
      proven: proofSummaryOf(header.protocol),
      title,
      playback: this.#parts.playback,
      branch: 1,
      file: '',
      readOnly: '',
      stage: this.#places[index]!,
      notes: [],
    };
  }

  /** Replays saved clusters to their saved position. @throws CommandError if one does not replay. */
  async load({ progress, signal }: TaskControl): Promise<void> {
    const { saved, notes = [] } = this.begin;
    await this.#applyNotes(notes);
    if (saved === undefined) return;
    let done = await this.thread.ask('restore', saved.clusters);
    for (; done < 1; done = await this.thread.ask('restore', null)) {
      signal.throwIfAborted();
      progress(done);
    }
    await this.thread.ask('seek', { at: saved.shown });
  }

  setNotes(notes: readonly RunNote[]): Promise<void> {
    return this.edit(async () => {
      const before = this.#notes;
      const applied = this.#applyNotes(notes);
      const edit = noteEditOf(before, this.#notes);
      await Promise.all([applied, edit && this.thread.ask('noted', edit)]);
    });
  }

  undo(what: CompareOutput<'compare:undo'>): Promise<ComparisonEdit | null> {
    return this.edit(async () => {
      const edit = await this.thread.ask('undo', what);
      if (edit?.type === 'notes') await this.#applyNotes(withEdit(this.#notes, what.redo ? edit : inverseOf(edit)));
      return edit;
    }, Boolean);
  }

  /**
   * Applies a command. A command in the past replaces the later history, which is kept under Recent runs if it held
   * user commands.
   */
  command(what: CompareOutput<'compare:command'>): Promise<ComparedCommandResult> {
    return this.edit(() => {
      const followed = this.#applyCommand(what);
      this.#commands = Promise.allSettled([this.#commands, followed]).then(() => null);
      return followed;
    });
  }

  get lastSweep(): Pick<ComparisonFile, 'sweep' | 'until'> {
    return this.#lastSweep;
  }

  /** Stores the form of the last repeat, which is an edit only if it varies other values. A plain one is no sweep. */
  async setSweep(lastSweep: Required<Pick<ComparisonFile, 'sweep' | 'until'>>): Promise<void> {
    if (!isEqual(this.#lastSweep.sweep?.vary ?? {}, lastSweep.sweep.vary))
      return this.edit(() => void (this.#lastSweep = lastSweep));
    if (this.#lastSweep.sweep === undefined) return;
    this.#lastSweep = lastSweep;
    this.journalSoon();
  }

  /** Stores the positions of a cluster's islands, which does not count as an edit. */
  setPlaces(cluster: number, places: StagePlaces): void {
    if (this.#places[cluster] === undefined) return;
    this.#places[cluster] = places;
    this.journalSoon();
  }

  journalSoon(): void {
    this.#journal.saveSoon();
  }

  syncJournal(): Promise<void> {
    return this.#journal.save();
  }

  get isJournalFailing(): boolean {
    return this.#journal.failing;
  }

  /** Closes the comparison without querying its thread. The journal stays as last written. */
  interrupt(): Promise<void> {
    this.#isInterrupted = true;
    return this.close();
  }

  protected async endJournal(): Promise<void> {
    const how = this.#isInterrupted ? 'interrupted' : this.hasWork ? 'closed' : 'discarded';
    // A failing journal has already reported its error.
    await this.#journal.end(how).catch((error: unknown) => this.#journal.failing || this.#parts.report(error));
  }

  async serialize(): Promise<string> {
    return comparisonFileText(await this.contents());
  }

  async contents(): Promise<ComparisonFile> {
    try {
      return (this.#lastContents = await this.#read());
    } catch (error) {
      if (!this.isClosed || this.#lastContents === null) throw error;
      return this.#lastContents;
    }
  }

  async #applyNotes(notes: readonly RunNote[]): Promise<void> {
    // Event numbers differ between the clusters, so only the time counts.
    this.#notes = notes.map((note) => ({ ...note, seq: 0 })).sort((a, b) => a.at - b.at);
    await this.thread.ask(
      'stops',
      this.notes.flatMap(({ at, answers }) => (answers === undefined ? [] : [at])),
    );
  }

  async #applyCommand(what: CompareOutput<'compare:command'>): Promise<ComparedCommandResult> {
    const [before, followed] = await Promise.all([this.#read(), this.thread.ask('command', what)]);
    const dropsWork = before.clusters.some(({ run }) =>
      run.journal.some(({ at, scripted }) => at > followed.at && scripted === undefined),
    );
    if (!dropsWork) return followed;
    const snapshot = async () => ({ ...this.#record({ ...before, shown: null }, 'Earlier branch'), touched: true });
    const store = () =>
      new ComparisonJournal({ ...this.#parts, slot: this.#parts.journals.comparisonSlot(), snapshot }).end('closed');
    const isKept = await store().then(
      () => true,
      () => false,
    );
    // The comparison's main journal tries again, and reports a failing disk.
    if (!isKept) this.#unstored.push(store);
    return { ...followed, isKept };
  }

  async #read(): Promise<ComparisonFile> {
    const { runs, shown } = await this.thread.ask('whole', null);
    const app = this.#parts.version;
    const clusters = this.starts.map(({ title, expected }, i) => ({
      ...runs[i]!,
      title,
      app,
      expect: writtenExpectations(expected),
      stage: this.#places[i]!,
    }));
    const { title, about, speed = 1 } = this.begin;
    return { app, title, about, shown, speed, ...this.#lastSweep, notes: this.notes, clusters };
  }

  #record(file: ComparisonFile, kind = 'Comparison') {
    const { title, clusters } = file;
    const summary = {
      title,
      name: `${kind}: ${title || clusters.map((one) => one.title).join(', ')}`,
      commands: Math.max(...clusters.map(({ run }) => run.journal.length)),
      ...(file.notes.length > 0 && { notes: file.notes.length }),
      at: clusters[0]!.end.at,
    };
    return { touched: this.hasWork, summary, file: comparisonFileText(file) };
  }
}
