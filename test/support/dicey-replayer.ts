import { parentPort } from 'node:worker_threads';
import { serveReplayer } from '../../src/host/replayer/replayer-server.ts';
import { nondeterministicPaxos } from './nondeterministic-paxos.ts';

serveReplayer(parentPort!, { protocolOf: () => nondeterministicPaxos });
