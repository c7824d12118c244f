/** Runs real jobs in this thread, step by step under the test's control. */
import type { StartJob } from '#features/fuzz/window/lab.ts';
import type { Finding } from '#features/search/job.ts';
import { jobOf } from '#features/fuzz/plan.ts';
import { Refusal } from '#util/refusal.ts';

export class InlineJobs {
  /** Fails the job, as the death of its thread would. */
  die!: (error: Error) => void;
  #step!: () => boolean;
  #findings: Finding[] = [];

  readonly start: StartJob = (request, { onNews, signal }) =>
    new Promise((resolve, reject) => {
      const job = jobOf(request);
      signal.addEventListener('abort', () => reject(new Refusal('it was cancelled')));
      this.die = reject;
      this.#findings = [];
      this.#step = () => {
        const { done, value } = job.next();
        if (done) resolve(value);
        else onNews(value);
        if (!done && value.type === 'finding') this.#findings.push(value.finding);
        return !done;
      };
    });

  /** Runs the job for `steps` steps or to its end. Returns the findings so far. */
  runSteps(steps = Infinity): readonly Finding[] {
    while (steps-- > 0 && this.#step());
    return this.#findings;
  }
}
