import { parentPort } from 'node:worker_threads';
import { protocolOf } from '#protocols/kits.ts';
import type { RouterWorkerData } from './messages.ts';
import { serveRouter } from './router-server.ts';
import { withThreadData } from './spares.ts';
import { programOf } from '#protocols/program/config.ts';
import { ProgramNodes } from './program-nodes.ts';
import { ThreadNodes } from './thread-nodes.ts';
import { keepPulse } from './start-worker.ts';

keepPulse();
withThreadData((data: RouterWorkerData) =>
  serveRouter(parentPort!, data, protocolOf(data.header), programOf(data.header) === null ? ThreadNodes : ProgramNodes),
);
