import { parentPort, workerData } from 'node:worker_threads';
import type { RouterWorkerData } from '#cluster/threads/messages.ts';
import { serveRouter } from '#cluster/threads/router-server.ts';
import { puppet } from '../puppet.ts';
import { ThreadNodes } from '#cluster/threads/thread-nodes.ts';
import { keepPulse } from '#cluster/threads/start-worker.ts';

keepPulse();
serveRouter(parentPort!, workerData as RouterWorkerData, puppet, ThreadNodes);
