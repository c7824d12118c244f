import { parentPort } from 'node:worker_threads';
import { serveReplayer } from '#host/replayer/replayer-server.ts';
import { nondeterministicPaxos } from './nondeterministic-paxos.ts';
import { keepPulse } from '#host/thread/start-worker.ts';

keepPulse();
serveReplayer(parentPort!, { protocolOf: () => nondeterministicPaxos });
