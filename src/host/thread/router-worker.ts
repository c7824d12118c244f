import { parentPort } from 'node:worker_threads';
import { protocolOf } from '#protocols/kits.ts';
import type { RouterWorkerData } from './messages.ts';
import { serveRouter } from './router-server.ts';
import { withThreadData } from './spares.ts';

withThreadData((data: RouterWorkerData) => serveRouter(parentPort!, data, protocolOf(data.header)));
