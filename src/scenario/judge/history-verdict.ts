/** Judges the clients' history, for summaries, expectations, goals and programs alike. */
import {
  countAnswers,
  historyStateOf,
  NOTHING_ANSWERED,
  type AnswerCounts,
  type HistoryEvidence,
} from '#cluster/checks/linearizability/answered.ts';
import { checkHistory, type LinearizabilityVerdict } from '#cluster/checks/linearizability/check.ts';
import { CALLS_MAX, historyBefore, HistoryRecorder, type Call } from '#cluster/checks/linearizability/history.ts';
import type { RunEvent } from '#cluster/events/events.ts';
import { plural } from '#util/plural.ts';

export { NOTHING_ANSWERED };

/** Unless they are asked about, longer histories are left to `synod check`, so that a long run still ends at once. */
export const SUMMARY_CALLS_MAX = 10_000;

/** The limit of the search in a program's history, plus one state per operation. No log suggests its order. */
const PROGRAM_STATES_MAX = 1_000_000;

export interface HistoryVerdict {
  /** `none`: no operation was answered. `unknown`: a limit was reached. */
  readonly verdict: LinearizabilityVerdict['type'] | 'none';
  readonly operations: AnswerCounts;
  /** The reason for an expectation's state. */
  readonly why: string;
  /** The line of a summary. */
  readonly text: string;
}

interface CheckedCalls extends HistoryEvidence {
  readonly calls: readonly Call[];
  readonly verdict: LinearizabilityVerdict;
}

export class HistoryJudge {
  readonly #callsMax: number;
  readonly #isProgram: boolean;
  #recorder = new HistoryRecorder();
  #calls = 0;
  #evidence: CheckedCalls | null = null;

  constructor(callsMax = SUMMARY_CALLS_MAX, isProgram = false) {
    this.#isProgram = isProgram;
    this.#callsMax = callsMax;
  }

  fork(): HistoryJudge {
    const copy = new HistoryJudge(this.#callsMax, this.#isProgram);
    copy.#recorder = this.#recorder.fork();
    copy.#calls = this.#calls;
    return copy;
  }

  take(event: RunEvent): void {
    if (event.type === 'invoke') this.#calls++;
    if (event.type === 'invoke' || event.type === 'return') this.#evidence = null;
    if (this.#calls <= this.#callsMax) this.#recorder.take(event);
  }

  evidence(): CheckedCalls {
    if (this.#evidence !== null) return this.#evidence;
    const history = this.#recorder.history();
    const { calls } = history;
    const isProgram = this.#isProgram;
    const verdict = checkHistory(history, isProgram ? { statesMax: PROGRAM_STATES_MAX + calls.length } : {});
    const full = this.#calls > this.#callsMax;
    return (this.#evidence = { calls, verdict, answered: countAnswers(calls), full, isProgram });
  }

  /** Whether the replies before this event already contradict each other. */
  isViolatedBefore(seq: number): boolean {
    if (this.verdict().verdict !== 'violation') return false;
    return checkHistory(historyBefore(this.#recorder.history(), seq)).type === 'violation';
  }

  verdict(): HistoryVerdict {
    const evidence = this.evidence();
    const operations = evidence.answered;
    switch (historyStateOf(evidence)) {
      case 'violation': {
        const text = 'NOT LINEARIZABLE: no order explains every answer. synod check on the saved run shows why';
        return { verdict: 'violation', operations, why: 'what clients saw is not linearizable', text };
      }
      case 'unknown': {
        const cause = evidence.full
          ? `there are more than ${this.#callsMax.toLocaleString('en')} operations`
          : 'the search for an order reached its limit';
        const why = `${cause}. ${this.#calls > CALLS_MAX ? 'Make the run shorter' : 'Use synod check on the saved run'}`;
        return { verdict: 'unknown', operations, why, text: `linearizability was not checked: ${why}` };
      }
      case 'unanswered': {
        const lack = this.#isProgram ? 'no operation succeeded' : NOTHING_ANSWERED;
        const why = operations.invoked === 0 ? 'no client asked for anything' : lack;
        return { verdict: 'none', operations, why, text: `linearizability was not checked: ${lack}` };
      }
      case 'passed': {
        const text = `linearizable (${plural(operations.answered, 'answered operation')})`;
        return { verdict: 'linearizable', operations, why: 'what clients saw is linearizable', text };
      }
    }
  }
}
