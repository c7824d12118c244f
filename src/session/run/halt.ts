/** The notices and the retry timing of work that a failure of the computer has paused. */
import type { MainProblem } from '../contract/contract.ts';
import { capital } from '#util/format.ts';
import type { SystemFailure } from '#util/system-failure.ts';

const RETRY_MS = 1000;
/** The wait doubles up to this while new threads keep failing, since starting them is costly. */
const RETRY_MS_MAX = 16_000;

export const NO_CRASH = 'No node has crashed because of this.';

interface Audience {
  showProblem(problem: MainProblem): void;
  logFailure?(failure: SystemFailure): void;
}

export class Halt {
  readonly #subject: string;
  readonly #window: Audience;
  readonly #assurance: string;
  #failure: SystemFailure | null = null;
  #retryMs = RETRY_MS;
  #resumedAt = -Infinity;
  #isClosed = false;
  /** Ends the current wait. */
  wake: () => void = () => {};

  /** @param subject what is paused, such as `the run` */
  constructor(subject: string, window: Audience, assurance = 'Finished work is kept.') {
    this.#subject = capital(subject);
    this.#window = window;
    this.#assurance = assurance;
  }

  /** Why the work is paused, or `null`. */
  get failure(): SystemFailure | null {
    return this.#failure;
  }

  /** Announces the pause. During a pause, it only lengthens the wait. */
  fail(failure: SystemFailure): void {
    const isRepeat = this.#failure !== null || performance.now() - this.#resumedAt < RETRY_MS_MAX;
    this.#retryMs = isRepeat ? Math.min(2 * this.#retryMs, RETRY_MS_MAX) : RETRY_MS;
    if (this.#failure !== null) return;
    this.#failure = failure;
    this.#window.logFailure?.(failure);
    this.announce();
  }

  announce(): void {
    if (this.#failure !== null) this.#window.showProblem(this.#notice(this.#failure));
  }

  /** Resolves when the next attempt is due. */
  wait(): Promise<void> {
    return new Promise((resume) => {
      const timer = setTimeout(resume, this.#isClosed ? 0 : this.#retryMs);
      this.wake = () => {
        clearTimeout(timer);
        resume();
      };
    });
  }

  /** Ends the pause, if there is one. */
  resume(): void {
    if (this.#failure === null) return;
    this.#withdraw();
    this.#failure = null;
    this.#resumedAt = performance.now();
    const detail = `${this.#subject} continues from where it was paused. Nothing is lost.`;
    this.#window.showProblem({ title: 'The problem is over', detail, hint: true });
  }

  /** Withdraws the notice of work that will not continue. */
  close(): void {
    if (!this.#isClosed) this.#withdraw();
    this.#isClosed = true;
    this.wake();
  }

  #withdraw(): void {
    if (this.#failure !== null) this.#window.showProblem({ ...this.#notice(this.#failure), resolved: true });
  }

  #notice(failure: SystemFailure): MainProblem {
    return {
      topic: `halt ${this.#subject}`,
      title: `${this.#subject} is paused by a problem with this computer`,
      detail: `${sentence(failure)} ${this.#assurance} ${this.#subject} continues from this moment as soon as it can.`,
    };
  }
}

export function sentence({ message }: SystemFailure): string {
  return capital(message);
}
