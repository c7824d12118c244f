import { parentPort, workerData } from 'node:worker_threads';
import type { RouterWorkerData } from '#host/thread/messages.ts';
import { serveRouter } from '#host/thread/router-server.ts';
import { puppet } from './puppet.ts';
import { ThreadNodes } from '#host/thread/thread-nodes.ts';
import { keepPulse } from '#host/thread/start-worker.ts';

keepPulse();
serveRouter(parentPort!, workerData as RouterWorkerData, puppet, ThreadNodes);
