import { Refusal } from '#util/refusal.ts';
import type { PieceAnswer, PieceMessage } from './messages.ts';
import { listen, type Port } from '#cluster/threads/port.ts';
import { beat } from '#util/pulse.ts';
import { computerFailure } from '#util/system/computer-failures.ts';

const PROGRESS_MS = 50;

/**
 * Runs the pieces that arrive at the port. Work is synchronous, so cancelling means terminating the thread.
 * @param jobOf runs a piece and yields its updates, of which progress is throttled
 */
export function serveJobs<Piece, News extends { readonly type: string }, Result>(
  port: Port,
  jobOf: (piece: Piece) => Generator<News, Result>,
): void {
  const answer = (message: PieceAnswer): void => port.postMessage(message);
  listen(port, ({ piece }: PieceMessage) => {
    try {
      answer({ type: 'result', result: done(jobOf(piece as Piece), (news) => answer({ type: 'news', news })) });
    } catch (error) {
      const failure = computerFailure(error);
      if (failure !== null) return answer({ type: 'failed', failure: failure.text });
      const refused = error instanceof Refusal;
      const message = refused ? error.message : error instanceof Error ? (error.stack ?? error.message) : String(error);
      answer({ type: 'error', message, refused });
    }
  });
}

function done<News extends { readonly type: string }, Result>(
  job: Generator<News, Result>,
  emit: (news: News) => void,
): Result {
  let reportedAt = performance.now();
  for (;;) {
    beat();
    const { done: over, value } = job.next();
    if (over === true) return value;
    const now = performance.now();
    if (value.type === 'progress' && now - reportedAt < PROGRESS_MS) continue;
    reportedAt = now;
    emit(value);
  }
}
