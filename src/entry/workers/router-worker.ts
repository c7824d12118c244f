import { parentPort } from 'node:worker_threads';
import { protocolOf } from '#protocols/kits.ts';
import type { RouterWorkerData } from '#cluster/threads/messages.ts';
import { serveRouter } from '#cluster/threads/router-server.ts';
import { withThreadData } from '#cluster/threads/spares.ts';
import { programOf } from '#protocols/program/config.ts';
import { ProgramNodes } from '#features/programs/processes/program-nodes.ts';
import { ThreadNodes } from '#cluster/threads/thread-nodes.ts';
import { keepPulse } from '#cluster/threads/start-worker.ts';

keepPulse();
withThreadData((data: RouterWorkerData) =>
  serveRouter(parentPort!, data, protocolOf(data.header), programOf(data.header) === null ? ThreadNodes : ProgramNodes),
);
