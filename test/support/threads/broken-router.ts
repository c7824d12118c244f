import { parentPort } from 'node:worker_threads';

parentPort!.on('message', () => {
  throw new Error('the router is broken on purpose');
});
