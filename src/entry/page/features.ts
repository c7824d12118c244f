/** What the live page supplies to each feature, and remembers of it. */
import type { Port, Thread } from '#cluster/threads/port.ts';
import { runOnPool } from '#session/jobs/job-pool.ts';
import { programsInPage } from '#features/programs/window/feature.ts';
import { SweepResults } from '#features/experiments/sweep/results.ts';
import { connectComparison } from '#features/experiments/window/comparison-thread.ts';
import type { LiveData } from '#features/experiments/window/serve-comparison.ts';
import type { StartJob } from '#features/fuzz/window/lab.ts';
import { pageProgress } from '#features/teaching/window/page-progress.ts';
import type { FeaturesHost } from '../window/features.ts';
import { needsDesktop } from './browser-files.ts';
import type { PageStore } from './store.ts';
import type { App } from '../window/app.ts';

interface Spawner {
  spawn(assignment: FeatureAssignment | { readonly role: 'job' }): Thread;
}

export function pageFeatures(workers: Spawner, store: PageStore, restored: Promise<unknown>) {
  const spawn = () => workers.spawn({ role: 'job' });
  const startJob: StartJob = async (request, options) => {
    if (request.type === 'test') return needsDesktop();
    return runOnPool((await import('#features/fuzz/plan.ts')).planOf(request), { ...options, spawn });
  };
  return {
    programs: programsInPage,
    startLabJob: startJob,
    startSearch: startJob,
    startComparison: (data, listener) => connectComparison(workers.spawn({ role: 'comparison', data }), listener),
    // Results can be computed again, so they take none of the little room that a page has.
    sweepCache: { load: async (sweep) => new SweepResults(sweep), store: async () => {} },
    progress: pageProgress(store, restored),
  } satisfies Partial<FeaturesHost<unknown>>;
}

/** The requests that change the bookmark without writing a journal. */
export function bookmarkedHandlers({ teaching }: App, writeBookmark: () => void) {
  return {
    'lesson:act': (action) => teaching.lessons.act(action).finally(writeBookmark),
  } satisfies Partial<App['handlers']>;
}

export function shownByFeatures({ experiments, teaching }: App) {
  const lesson = teaching.lessons.current;
  return {
    showsComparison: experiments.comparisons.shownState !== null,
    lesson: lesson?.source,
    attempt: lesson?.view.phase === 'task' && lesson.view.drift !== 'none' ? lesson.view.index : undefined,
  };
}

export const resumeAttempt = ({ teaching }: App, step: number) => teaching.lessons.act({ type: 'go', step });

/** Opens the best solution in place of an unsolved attempt at a challenge. @returns whether it did */
export async function preferSolution({ service, files, teaching }: App): Promise<boolean> {
  const { challenges, solutions } = teaching;
  const { run, header } = service.document.info;
  const status = header.challenge === undefined ? null : await challenges.status(run);
  const solution = status === null || status.grade.outcome === 'solved' ? undefined : await solutions.of(status.id);
  if (solution === undefined) return false;
  await files.openSource({ name: 'your best solution.synod', text: solution.text, seed: null });
  return true;
}

/** The role of a worker that serves a feature. */
export interface FeatureAssignment {
  readonly role: 'comparison';
  readonly data: LiveData;
}

export async function serveFeature(port: Port, { data }: FeatureAssignment): Promise<void> {
  (await import('#features/experiments/window/serve-comparison.ts')).serveComparison(port, data);
}
