/**
 * Spare threads that have loaded their code and wait for their data. Loading dominates the time to replace a run, as a
 * lesson does at every step back. Each spare is used once, so every node gets a fresh heap.
 */
import { parentPort, workerData, type Worker, type WorkerOptions } from 'node:worker_threads';
import { SystemFailure } from '#util/system-failure.ts';

/** Spares start this long after the last thread was taken, so that they do not delay its run, ms. */
const REFILL_MS = 400;

type StartWorker = (options: WorkerOptions) => Worker;

interface Pool {
  readonly idle: Set<Worker>;
  readonly busy: Set<Worker>;
  readonly startSpare: () => Worker;
}

export class SpareThreads {
  #pools: Map<string, Pool> | null = null;
  #timer: NodeJS.Timeout | undefined;

  /** From now on, keeps a spare for each running thread that `take` gives out. */
  keep(): void {
    this.#pools ??= new Map();
  }

  async release(): Promise<void> {
    clearTimeout(this.#timer);
    const spares = [...(this.#pools?.values() ?? [])].flatMap(({ idle }) => [...idle]);
    this.#pools = null;
    await Promise.all(spares.map((spare) => spare.terminate()));
  }

  /**
   * Returns a spare, or else a new thread. The thread must read `workerData` through `withThreadData`.
   * @param kind the pool's key, equal for threads that differ only in their data and name
   */
  take(kind: string, options: WorkerOptions, start: StartWorker): Worker {
    if (this.#pools === null) return start(options);
    const { workerData: data, transferList, name: _name, ...shared } = options;
    const startSpare = () => start({ ...shared, workerData: { isSpare: true } });
    const pool = this.#pools.get(kind) ?? { idle: new Set<Worker>(), busy: new Set<Worker>(), startSpare };
    this.#pools.set(kind, pool);
    const [worker = start(options)] = pool.idle;
    if (pool.idle.delete(worker) && data !== undefined) worker.postMessage(data, transferList);
    worker.ref();
    holdUntilExit(pool.busy, worker);
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#refill(), REFILL_MS).unref();
    return worker;
  }

  #refill(): void {
    for (const { idle, busy, startSpare } of this.#pools!.values()) {
      while (idle.size < busy.size) {
        let spare: Worker;
        try {
          spare = startSpare();
        } catch (error) {
          // Spares only save time.
          if (error instanceof SystemFailure) return;
          throw error;
        }
        // The thread that is started in place of a failed spare reports the same error.
        spare.on('error', () => idle.delete(spare)).unref();
        holdUntilExit(idle, spare);
      }
    }
  }
}

function holdUntilExit(threads: Set<Worker>, worker: Worker): void {
  threads.add(worker);
  worker.once('exit', () => threads.delete(worker));
}

/** Calls `serve` with this thread's `workerData`. A spare thread first waits for the data to arrive. */
export function withThreadData<Data>(serve: (data: Data) => unknown): void {
  if (workerData.isSpare === true) parentPort!.once('message', (data) => serve(Object.assign(workerData, data)));
  else serve(workerData);
}
