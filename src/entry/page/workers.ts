/** Starts and watches the workers. The page starts them all: WebKit refuses a worker's workers, and Firefox stalls. */
import type { MainProblem } from '#session/contract/contract.ts';
import type { Thread } from '#cluster/threads/port.ts';
import type { Assignment } from './worker.ts';
import { silenceError } from '#util/system/computer-failures.ts';

const PING_MS = 1000;
/** Silence is counted in pings, since the clock also runs while a laptop sleeps. */
const PINGS_MAX = 20;
/** Workers that have loaded their code and wait: a router and a replayer. Loading dominates the time of a new run. */
const SPARES = 2;
/** Spares start this long after the last worker was taken, so that they do not delay its run, ms. */
const REFILL_MS = 400;
const SILENCE = `has not responded for ${(PINGS_MAX * PING_MS) / 1000} s`;
const SILENT_JOB: MainProblem = {
  topic: 'silent-job',
  title: `A job ${SILENCE}`,
  detail: 'It may be busy with one long run. If it makes no progress, cancel it.',
  warning: true,
};

export class Workers {
  readonly #spares = new Set<Worker>();
  readonly #start: () => Worker;
  readonly #showProblem: (problem: MainProblem) => void;
  readonly #settled: Promise<void>;
  #refill: ReturnType<typeof setTimeout> | undefined;

  /** @param settled no spare starts before this resolves */
  constructor(start: () => Worker, showProblem: (problem: MainProblem) => void, settled = Promise.resolve()) {
    this.#settled = settled;
    this.#start = start;
    this.#showProblem = showProblem;
  }

  spawn(assignment: Assignment, transfer: readonly unknown[] = []): Thread {
    const [worker = this.#start()] = this.#spares;
    this.#spares.delete(worker);
    clearTimeout(this.#refill);
    this.#refill = setTimeout(() => void this.#settled.then(() => this.#startSpares()), REFILL_MS);
    const thread = this.#watch(worker, assignment.role === 'job');
    thread.postMessage(assignment, transfer);
    return thread;
  }

  #startSpares(): void {
    while (this.#spares.size < SPARES) {
      const spare = this.#start();
      // The worker that is started in place of a failed spare reports the same error.
      spare.addEventListener('error', () => this.#spares.delete(spare) && spare.terminate());
      this.#spares.add(spare);
    }
  }

  /** A browser reports no worker's exit. @param mayBeBusy whether its work never yields, so that silence proves nothing */
  #watch(worker: Worker, mayBeBusy: boolean): Thread {
    const listeners = new Map<string, (given: never) => void>();
    const emit = (event: string, given: unknown): void => listeners.get(event)?.(given as never);
    let pings = 0;
    const endSilence = (): void => {
      if (mayBeBusy && pings > PINGS_MAX) this.#showProblem({ ...SILENT_JOB, resolved: true });
      pings = 0;
    };
    const terminate = async (): Promise<void> => {
      clearInterval(timer);
      endSilence();
      listeners.clear();
      worker.terminate();
    };
    const fail = (error: Error): void => {
      // The stack would be this function's, not the worker's.
      emit('error', Object.assign(error, { stack: '' }));
      void terminate();
    };
    const timer = setInterval(() => {
      if (pings++ !== PINGS_MAX) worker.postMessage('ping');
      else if (mayBeBusy) this.#showProblem(SILENT_JOB);
      else fail(silenceError((PINGS_MAX * PING_MS) / 1000));
    }, PING_MS);
    worker.addEventListener('message', ({ data }) => {
      endSilence();
      if (data !== 'pong') emit('message', data);
    });
    worker.addEventListener('error', ({ message }) => fail(new Error(message || 'the browser did not start it')));
    worker.addEventListener('messageerror', () => fail(new Error('its message could not be read')));
    return {
      postMessage: (message, transfer = []) => worker.postMessage(message, transfer as Transferable[]),
      on: (event, listener) => listeners.set(event, listener),
      terminate,
    };
  }
}
