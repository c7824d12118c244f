import { parentPort } from 'node:worker_threads';
import { serveReplayer } from '#host/replayer/replayer-server.ts';
import { replayerHooks } from './replayer-hooks.ts';
import { keepPulse } from '#host/thread/start-worker.ts';

keepPulse();
serveReplayer(parentPort!, replayerHooks);
