import { Refusal } from '#util/refusal.ts';
import type { JobJournal } from './job-journal.ts';
import type { PieceAnswer, PieceMessage } from './messages.ts';
import type { Thread } from '../thread/port.ts';
import { SystemFailure } from '#util/system-failure.ts';
import { threadFailure } from '../computer-failures.ts';

export interface JobPlan<Piece, News, Result, Outcome = Result> {
  next(): Piece | null;
  take(piece: Piece, news: News): readonly News[];
  end(piece: Piece, result: Result): readonly News[];
  /** Whether the pieces that are still running are no longer needed. @default false */
  isOver?(): boolean;
  /** Returns the updates that were waiting for unfinished pieces, when the job is cancelled. */
  withheld?(): readonly News[];
  result(): Outcome;
}

export interface JobOptions<News> {
  spawn(): Thread;
  /** The maximum number of threads, at least 1. */
  readonly threads: number;
  /** Receives updates. Except for progress, their order does not depend on thread timing. */
  readonly onNews: (news: News) => void;
  /** Aborting this signal cancels the job and terminates its threads within milliseconds. */
  readonly signal?: AbortSignal;
  /** Records finished pieces. Those that it already has do not run again. */
  readonly journal?: JobJournal | null;
}

interface JobThread<Piece> {
  readonly worker: Thread;
  piece: Piece | null;
  news: unknown[];
}

/**
 * Runs all pieces of a plan.
 * @returns the plan's result, which is partial if the job was cancelled
 * @throws Refusal for an impossible request; SystemFailure if the computer fails; Error if a piece has a bug
 */
export async function runOnPool<Piece, News, Result, Outcome>(
  plan: JobPlan<Piece, News, Result, Outcome>,
  { spawn, threads, onNews, signal, journal }: JobOptions<News>,
): Promise<Outcome> {
  const pool: JobThread<Piece>[] = [];
  try {
    await new Promise<void>((resolve, reject) => {
      const emit = (news: readonly News[]): void => {
        for (const one of news) onNews(one);
      };
      const assign = (thread: JobThread<Piece>, piece: Piece): void => {
        thread.piece = piece;
        thread.news = [];
        thread.worker.postMessage({ piece } satisfies PieceMessage);
      };
      const next = (): Piece | null => {
        for (let piece = plan.next(); piece !== null; piece = plan.next()) {
          const record = journal?.find(piece);
          if (record == null) return piece;
          for (const news of record.news) emit(plan.take(piece, news as News));
          emit(plan.end(piece, record.result as Result));
        }
        return null;
      };
      const dispatch = (): void => {
        if (plan.isOver?.()) return resolve();
        for (const thread of pool) {
          const piece = thread.piece === null ? next() : null;
          if (piece !== null) assign(thread, piece);
        }
        while (pool.length < threads) {
          const piece = next();
          if (piece === null) break;
          assign(addThread(), piece);
        }
        if (pool.every(({ piece }) => piece === null)) resolve();
      };
      const receive = (thread: JobThread<Piece>, answer: PieceAnswer): void => {
        const piece = thread.piece!;
        if (answer.type === 'failed') throw new SystemFailure(answer.failure);
        if (answer.type === 'error')
          throw answer.refused
            ? new Refusal(answer.message)
            : new Error(`a thread of the job failed: ${answer.message}`);
        if (answer.type === 'news') {
          if (journal && answer.news.type !== 'progress') thread.news.push(answer.news);
          emit(plan.take(piece, answer.news as News));
          // A plan may hold its other pieces back until the first has made progress.
          if (pool.length < threads) dispatch();
          return;
        }
        journal?.add(piece, { news: thread.news, result: answer.result });
        thread.piece = null;
        emit(plan.end(piece, answer.result as Result));
        dispatch();
      };
      const addThread = (): JobThread<Piece> => {
        const thread: JobThread<Piece> = { worker: spawn(), piece: null, news: [] };
        pool.push(thread);
        thread.worker.on('message', (answer: PieceAnswer) => {
          try {
            if (signal?.aborted !== true && !plan.isOver?.()) receive(thread, answer);
          } catch (error) {
            reject(error);
          }
        });
        for (const event of ['error', 'exit'] as const)
          thread.worker.on(event, (cause: Error | number) => reject(threadFailure('a thread of the job', cause)));
        return thread;
      };
      signal?.addEventListener('abort', () => resolve(), { once: true });
      if (signal?.aborted === true) resolve();
      else dispatch();
    });
  } finally {
    await Promise.all(pool.map(({ worker }) => worker.terminate()));
  }
  if (signal?.aborted) for (const news of plan.withheld?.() ?? []) onNews(news);
  return plan.result();
}
