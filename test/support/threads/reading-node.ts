import { parentPort, workerData } from 'node:worker_threads';
import { LevelStorage } from '#cluster/threads/storage/level.ts';

void LevelStorage.open(workerData.directory, 'kept').then(async (storage) => {
  await storage.load();
  parentPort!.postMessage('reading');
  for (;;) await Promise.all(Array.from({ length: 2000 }, () => storage.load()));
});
