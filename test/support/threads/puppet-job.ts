import { parentPort } from 'node:worker_threads';
import { serveJobs } from '#session/jobs/serve-jobs.ts';
import { keepPulse } from '#cluster/threads/start-worker.ts';

/** Echoes a piece of work. The piece `forever` then never ends, `throws` fails, and `dies` exits the thread. */
function* jobOf(piece: string): Generator<{ readonly type: 'said'; readonly text: string }, string> {
  yield { type: 'said', text: piece };
  if (piece === 'throws') throw new Error('a piece that fails');
  if (piece === 'dies') process.exit(3);
  if (piece === 'forever') for (;;) Math.sqrt(2);
  return piece;
}

keepPulse();
serveJobs(parentPort!, jobOf);
