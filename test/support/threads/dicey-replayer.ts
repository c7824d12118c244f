import { parentPort } from 'node:worker_threads';
import { serveReplayer } from '#cluster/replayer/replayer-server.ts';
import { nondeterministicPaxos } from './nondeterministic-paxos.ts';
import { keepPulse } from '#cluster/threads/start-worker.ts';

keepPulse();
serveReplayer(parentPort!, { protocolOf: () => nondeterministicPaxos });
