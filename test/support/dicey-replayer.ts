import { parentPort } from 'node:worker_threads';
import { serveReplayer } from '#host/replayer/replayer-server.ts';
import { nondeterministicPaxos } from './nondeterministic-paxos.ts';

serveReplayer(parentPort!, { protocolOf: () => nondeterministicPaxos });
