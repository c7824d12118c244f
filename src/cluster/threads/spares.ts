/**
 * Spare threads that have loaded their code and wait for their data. Loading dominates the time to replace a run, as
 * *New run*, a fork and a lesson's step do. Each spare is used once, so every node gets a fresh heap.
 */
import { parentPort, workerData, type Worker, type WorkerOptions } from 'node:worker_threads';
import { SystemFailure } from '#util/system-failure.ts';

/** Spares start this long after a thread was last taken, came online or ended, so that they delay no run, ms. */
const REFILL_MS = 400;
/** Bounds their memory, which is 9 to 12 MB each. This covers a run of 11 nodes. */
const SPARES_MAX = 13;

type StartWorker = (options: WorkerOptions) => Worker;

interface Pool {
  readonly idle: Set<Worker>;
  readonly busy: Set<Worker>;
  readonly startSpare: () => Worker;
}

export class SpareThreads {
  #pools: Map<string, Pool> | null = null;
  #timer: NodeJS.Timeout | undefined;
  #after: Promise<void> = Promise.resolve();

  /** From now on, keeps a spare for each running thread that `take` gives out. @param after no spare starts before it */
  keep(after = Promise.resolve()): void {
    this.#pools ??= new Map();
    this.#after = after;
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
    this.#refillSoon();
    return worker.once('online', () => this.#refillSoon()).once('exit', () => this.#refillSoon());
  }

  #refillSoon(): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => void this.#after.then(() => this.#refill()), REFILL_MS).unref();
  }

  #refill(): void {
    let room = SPARES_MAX;
    // The kinds with few threads come first: the router and the replayer take longest to load.
    const pools = [...(this.#pools?.values() ?? [])].sort((a, b) => a.busy.size - b.busy.size);
    for (const { idle, busy, startSpare } of pools) {
      const wanted = Math.min(busy.size, room);
      room -= wanted;
      for (const surplus of [...idle].slice(wanted)) {
        idle.delete(surplus);
        void surplus.terminate();
      }
      while (idle.size < wanted) {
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
