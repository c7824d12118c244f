/**
 * Keeps a node's thread from being terminated while it creates a LevelDB iterator. classic-level leaks the iterator
 * then, and LevelDB aborts the whole process when the database is closed.
 */
import { setTimeout } from 'node:timers/promises';
import { workerData, type Worker } from 'node:worker_threads';

const [FREE, HELD, TERMINATING] = [0, 1, 2];

/** Pass the lock to the thread as `workerData.terminationLock`. */
export function createTerminationLock(): Int32Array {
  return new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
}

export async function terminateSafely(worker: Worker, lock: Int32Array): Promise<void> {
  // A thread that has died, whose ID is -1, never releases the lock.
  while (Atomics.compareExchange(lock, 0, FREE, TERMINATING) === HELD && worker.threadId !== -1) await setTimeout(1);
  await worker.terminate();
}

/** Runs a short synchronous call during which the thread cannot be terminated. */
export function uninterrupted<T>(call: () => T): T {
  const lock = (workerData as { terminationLock?: Int32Array } | null)?.terminationLock;
  if (lock === undefined) return call();
  // If termination has begun, block until the thread ends.
  if (Atomics.compareExchange(lock, 0, FREE, HELD) === TERMINATING) Atomics.wait(lock, 0, TERMINATING);
  try {
    return call();
  } finally {
    Atomics.store(lock, 0, FREE);
  }
}
