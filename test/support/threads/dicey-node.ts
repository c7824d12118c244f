import { workerData } from 'node:worker_threads';
import type { NodeWorkerData } from '#cluster/threads/messages.ts';
import { serveNode } from '#cluster/threads/node-server.ts';
import { nondeterministicPaxos } from './nondeterministic-paxos.ts';

void serveNode(workerData as NodeWorkerData, () => nondeterministicPaxos);
