/** Keeps the best solution of each challenge with its score, so that it outlasts its run. */
import { NO_PROGRESS, type ProgressEntry, type ProgressStore } from './progress.ts';
import { runFileText, type RunFile } from '#cluster/run-file/run-file.ts';
import { RUN_TITLE_MAX } from '#cluster/run-file/schema.ts';
import { finishInTurns } from '#util/system/turn.ts';
import { Grader, SLICES_PER_TURN } from '../challenge/grade.ts';
import { challengePlayed } from '../challenge/library.ts';
import { isChallenge } from '../challenge/setup.ts';
import type { JournalStore } from '#session/files/journal-store.ts';

type GradedRun = Omit<RunFile, 'app' | 'expect'>;

export class BestSolutions {
  readonly #progress: ProgressStore;
  readonly #journals: JournalStore;
  readonly #version: string;
  readonly #searched = new Set<string>();

  constructor(progress: ProgressStore, journals: JournalStore, version: string) {
    this.#progress = progress;
    this.#journals = journals;
    this.#version = version;
  }

  async of(id: string): Promise<ProgressEntry['solution']> {
    return (await this.#entry(id))?.solution;
  }

  /** Keeps the run if it is the best so far. @param moves `null` if it is no solution */
  async offer(id: string, moves: number | null, run: GradedRun): Promise<void> {
    // Without a move, the file's own commands did the work.
    if (moves === null || moves === 0 || moves >= ((await this.of(id))?.moves ?? Infinity)) return;
    const text = runFileText({ ...run, title: run.title.slice(0, RUN_TITLE_MAX), app: this.#version, expect: null });
    const entry = { id, changed: Date.now(), step: 0, finished: true, moves, solution: { moves, text } };
    await this.#progress.save({ ...NO_PROGRESS, entries: [entry] });
  }

  /** Versions up to 1.2.0 kept only the score. Looks for its solution among the recent runs with this title. */
  async recover(id: string, title: string): Promise<void> {
    if (this.#searched.has(id)) return;
    this.#searched.add(id);
    const entry = await this.#entry(id);
    if (entry?.moves === entry?.solution?.moves) return;
    for (const recent of await this.#journals.list()) {
      if (recent.title !== title) continue;
      // Recent runs reports a journal that cannot be read.
      const session = await this.#journals.recover(recent.id).catch(() => null);
      if (session === null || !isChallenge(session.run.header)) continue;
      const played = challengePlayed(session.run.header);
      if (played.id !== id) continue;
      const { run, end, digest, branches, live, extras } = session;
      const tree = { branches, front: live };
      const grade = await finishInTurns(new Grader(played.setup).grade(tree), undefined, SLICES_PER_TURN);
      await this.offer(id, grade!.moves, { ...extras, title, run, end, digest, marks: [], tree });
    }
  }

  async #entry(id: string): Promise<ProgressEntry | undefined> {
    return (await this.#progress.load()).entries.find((entry) => entry.id === id);
  }
}
