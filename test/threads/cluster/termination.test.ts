// @module-tag slow
import { once } from 'node:events';
import { setTimeout } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';
import { expect, it } from 'vitest';
import { createTerminationLock, terminateSafely } from '#cluster/threads/storage/termination-lock.ts';
import { scratch } from '#test/support/threads/thread-cluster.ts';
import { testEntry } from '#test/support/threads/workers.ts';

// Without the termination lock, LevelDB aborts this process in about one iteration out of thirty.
it('a thread can be terminated while it reads its disk, which the next one opens', async () => {
  const directory = scratch();
  for (let turn = 0; turn < 60; turn++) {
    const terminationLock = createTerminationLock();
    const worker = new Worker(testEntry('reading-node'), { workerData: { directory, terminationLock } });
    expect(await once(worker, 'message')).toEqual(['reading']);
    await setTimeout(turn % 8);
    await terminateSafely(worker, terminationLock);
  }
});
