/** Entry point of the thread that plays a comparison. Bundled to out/main/compare-worker.cjs. */
import { parentPort, workerData } from 'node:worker_threads';
import { serveComparison } from '#features/experiments/window/serve-comparison.ts';
import { keepPulse } from '#cluster/threads/start-worker.ts';

keepPulse();
serveComparison(parentPort!, workerData);
