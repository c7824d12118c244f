/** Entry point of job threads, for the CLI and the app. Bundled to out/main/job-worker.cjs. */
import { parentPort } from 'node:worker_threads';
import { serveJobs } from '#session/jobs/serve-jobs.ts';
import { withProgramPieces } from '#features/fuzz/processes/pieces.ts';
import { keepPulse } from '#cluster/threads/start-worker.ts';
import { runBuiltInPiece } from './features.ts';

keepPulse();
serveJobs(parentPort!, withProgramPieces(runBuiltInPiece));
