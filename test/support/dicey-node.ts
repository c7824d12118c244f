import { workerData } from 'node:worker_threads';
import type { NodeWorkerData } from '#host/thread/messages.ts';
import { serveNode } from '#host/thread/node-server.ts';
import { nondeterministicPaxos } from './nondeterministic-paxos.ts';

void serveNode(workerData as NodeWorkerData, () => nondeterministicPaxos);
