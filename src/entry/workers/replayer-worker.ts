import { parentPort } from 'node:worker_threads';
import { serveReplayer } from '#cluster/replayer/replayer-server.ts';
import { replayerHooks } from './replayer-hooks.ts';
import { keepPulse } from '#cluster/threads/start-worker.ts';

keepPulse();
serveReplayer(parentPort!, replayerHooks);
