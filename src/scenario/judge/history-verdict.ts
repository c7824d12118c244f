/** Judges the clients' history, for summaries, expectations, goals and programs alike. */
import {
  countAnswers,
  historyStateOf,
  NOTHING_ANSWERED,
  type AnswerCounts,
  type HistoryEvidence,
} from '#cluster/checks/linearizability/answered.ts';
import { explainHistorySteps } from '#cluster/checks/linearizability/blame.ts';
import {
  judgeHistory,
  STATES_DEFAULT,
  toEnd,
  type LinearizabilityFailure,
  type LinearizabilityVerdict,
} from '#cluster/checks/linearizability/check.ts';
import type { GuaranteedRun } from '#cluster/checks/linearizability/guarantee.ts';
import {
  historyBefore,
  HistoryRecorder,
  withoutGuarantee,
  type ClientHistory,
} from '#cluster/checks/linearizability/history.ts';
import { brokenHeading, brokenText, keptText } from '#cluster/checks/linearizability/sentences.ts';
import type { RunEvent } from '#cluster/events/events.ts';
import { plural } from '#util/plural.ts';

export { NOTHING_ANSWERED };

/** The limit of the search in a program's history, plus one state per operation. No log suggests its order. */
const PROGRAM_STATES_MAX = 1_000_000;

const DEFAULT_GUARANTEE = 'linearizability';

export interface HistoryVerdict {
  /**
   * `linearizable`: the history keeps `guarantee`. `violation`: it breaks it. `none`: no operation was answered. `unknown`:
   * the search reached its limit.
   */
  readonly verdict: LinearizabilityVerdict['type'] | 'none';
  /** What was checked: `linearizability`, or the name of what the imitated system promises. */
  readonly guarantee: string;
  readonly operations: AnswerCounts;
  /** The reason for an expectation's state. */
  readonly why: string;
  /** The line of a summary. */
  readonly text: string;
}

type CheckedCalls = HistoryEvidence & Pick<ClientHistory, 'calls'>;

export class HistoryJudge {
  readonly #isProgram: boolean;
  #recorder: HistoryRecorder;
  #evidence: CheckedCalls | null = null;
  #strictEvidence: CheckedCalls | null = null;

  /** @param run decides the guarantee. Without it, that is linearizability */
  constructor(run?: GuaranteedRun, isProgram = false) {
    this.#isProgram = isProgram;
    this.#recorder = new HistoryRecorder(run);
  }

  fork(): HistoryJudge {
    const copy = new HistoryJudge(undefined, this.#isProgram);
    copy.#recorder = this.#recorder.fork();
    return copy;
  }

  take(event: RunEvent): void {
    if (event.type === 'invoke' || event.type === 'return') this.#evidence = this.#strictEvidence = null;
    this.#recorder.take(event);
  }

  evidence(): CheckedCalls {
    return (this.#evidence ??= this.#check(this.#recorder.history()));
  }

  /** Finds the first wrong reply, which takes further searches. Null unless the verdict is a violation. */
  failure(): LinearizabilityFailure | null {
    if (this.evidence().verdict.type !== 'violation') return null;
    // The search that found the violation has ended before, so it needs no limit.
    const verdict = toEnd(explainHistorySteps(this.#recorder.history(), { statesMax: Infinity }));
    return verdict.type === 'violation' ? verdict.failure : null;
  }

  /** Whether the replies before this event already break the guarantee. */
  isViolatedBefore(seq: number): boolean {
    if (this.verdict().verdict !== 'violation') return false;
    return this.#check(historyBefore(this.#recorder.history(), seq)).verdict.type === 'violation';
  }

  /** Judges the whole history against what the run promises. */
  verdict(): HistoryVerdict {
    return verdictOn(this.evidence());
  }

  /** Judges it against linearizability, even if the run promises less. */
  linearizability(): HistoryVerdict {
    if (this.evidence().guarantee === undefined) return this.verdict();
    return verdictOn((this.#strictEvidence ??= this.#check(withoutGuarantee(this.#recorder.history()))));
  }

  #check(history: ClientHistory): CheckedCalls {
    const { calls, guarantee } = history;
    const isProgram = this.#isProgram;
    const type = judgeHistory(history, isProgram ? PROGRAM_STATES_MAX : STATES_DEFAULT);
    return { calls, verdict: { type }, answered: countAnswers(calls), isProgram, guarantee };
  }
}

/** Returns the name of the guarantee, if that is less than linearizability. */
export const weakerGuarantee = ({ guarantee }: HistoryVerdict): string | undefined =>
  guarantee === DEFAULT_GUARANTEE ? undefined : guarantee;

/** The fields of a JSON summary. A history that keeps a weaker guarantee need not be linearizable, so each has its own. */
export function historyFields(judge: HistoryJudge) {
  const promised = judge.verdict();
  const guarantee = weakerGuarantee(promised);
  return {
    linearizability: judge.linearizability().verdict,
    ...(guarantee && { guarantee, guaranteeKept: promised.verdict === 'linearizable' }),
  };
}

function verdictOn(evidence: CheckedCalls): HistoryVerdict {
  const { answered: operations, isProgram } = evidence;
  const guarantee = evidence.guarantee?.name ?? DEFAULT_GUARANTEE;
  switch (historyStateOf(evidence)) {
    case 'violation': {
      const broken = brokenText(evidence.guarantee);
      const text = `${brokenHeading(evidence.guarantee)}: no order explains every answer. synod check on the saved run shows why`;
      return { verdict: 'violation', guarantee, operations, why: `what clients saw is ${broken}`, text };
    }
    case 'unknown': {
      const why = 'the search for an order reached its limit. Use synod check on the saved run';
      return { verdict: 'unknown', guarantee, operations, why, text: `${guarantee} was not checked: ${why}` };
    }
    case 'unanswered': {
      const lack = isProgram ? 'no operation succeeded' : NOTHING_ANSWERED;
      const why = operations.invoked === 0 ? 'no client asked for anything' : lack;
      return { verdict: 'none', guarantee, operations, why, text: `${guarantee} was not checked: ${lack}` };
    }
    case 'passed': {
      const kept = keptText(evidence.guarantee);
      const text = `${kept} (${plural(operations.answered, 'answered operation')})`;
      return { verdict: 'linearizable', guarantee, operations, why: `what clients saw is ${kept}`, text };
    }
  }
}
