/** Judges the clients' history for the summary of a run of a built-in protocol. */
import { countAnswers } from '#check/linearizability/answered.ts';
import { checkHistory, type LinearizabilityVerdict } from '#check/linearizability/check.ts';
import { HistoryRecorder } from '#check/linearizability/history.ts';
import type { RunEvent } from '#engine/cluster/events/events.ts';
import { plural } from '#util/plural.ts';

/** Longer histories are left to `synod check`, so that a long run still ends at once. */
export const SUMMARY_CALLS_MAX = 10_000;

export interface HistoryVerdict {
  /** `none`: no operation was answered. `unknown`: a limit was reached. */
  readonly verdict: LinearizabilityVerdict['type'] | 'none';
  readonly text: string;
}

export class HistoryJudge {
  readonly #recorder = new HistoryRecorder();
  #calls = 0;

  take(event: RunEvent): void {
    if (event.type === 'invoke') this.#calls++;
    if (this.#calls <= SUMMARY_CALLS_MAX) this.#recorder.take(event);
  }

  verdict(): HistoryVerdict {
    const unchecked = (why: string): HistoryVerdict => ({
      verdict: 'unknown',
      text: `linearizability was not checked: ${why}. Use synod check on the saved run`,
    });
    if (this.#calls > SUMMARY_CALLS_MAX)
      return unchecked(`there are more than ${SUMMARY_CALLS_MAX.toLocaleString('en')} operations`);
    const history = this.#recorder.history();
    const { answered } = countAnswers(history.calls);
    if (answered === 0) return { verdict: 'none', text: 'linearizability was not checked: no operation was answered' };
    const { type } = checkHistory(history);
    if (type === 'unknown') return unchecked('the search for an order reached its limit');
    const text =
      type === 'violation'
        ? 'NOT LINEARIZABLE: no order explains every answer. synod check on the saved run shows why'
        : `linearizable (${plural(answered, 'answered operation')})`;
    return { verdict: type, text };
  }
}
