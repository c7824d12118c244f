import { CommandError } from '#cluster/commands/command-error.ts';
import type { TaskProgress } from '#cluster/replay/timeline.ts';
import { CANCELLED } from './contract/contract.ts';

export const TASK_SHOWN_AFTER_MS = 500;
const PROGRESS_INTERVAL_MS = 50;

export class TaskCancelledError extends CommandError {
  constructor() {
    super(CANCELLED);
    this.name = 'TaskCancelledError';
  }
}

export interface TaskControl {
  /** @param done share, 0 to 1 */
  progress(done: number): void;
  readonly signal: AbortSignal;
}

export class Tasks {
  readonly #send: (news: TaskProgress) => void;
  readonly #running = new Map<number, AbortController>();
  #ids = 0;

  constructor(send: (news: TaskProgress) => void) {
    this.#send = send;
  }

  /**
   * Runs cancellable work.
   * @param title shown in the window: `Restoring the run`
   * @throws TaskCancelledError if cancelled; otherwise whatever `work` throws.
   */
  async run<T>(title: string, work: (control: TaskControl) => Promise<T>): Promise<T> {
    const id = ++this.#ids;
    const controller = new AbortController();
    this.#running.set(id, controller);
    let done = 0;
    let shown = false;
    let sentAt = 0;
    const sendProgress = (over: boolean): void => {
      sentAt = performance.now();
      this.#send({ id, title, done, over });
    };
    const timer = setTimeout(() => {
      shown = true;
      sendProgress(false);
    }, TASK_SHOWN_AFTER_MS);
    const progress = (share: number): void => {
      done = Math.min(1, Math.max(done, share));
      if (shown && performance.now() - sentAt >= PROGRESS_INTERVAL_MS) sendProgress(false);
    };
    try {
      return await work({ progress, signal: controller.signal });
    } catch (error) {
      throw controller.signal.aborted ? new TaskCancelledError() : error;
    } finally {
      clearTimeout(timer);
      this.#running.delete(id);
      if (shown) sendProgress(true);
    }
  }

  cancel(id: number): void {
    this.#running.get(id)?.abort();
  }

  cancelAll(): void {
    for (const controller of this.#running.values()) controller.abort();
  }
}
