/**
 * Decides whether a history has passed, for the commands, the library and the window alike. An order alone does not show
 * that: a history without answers always has one.
 */
import { plural } from '#util/plural.ts';
import type { LinearizabilityVerdict } from './check.ts';
import type { SystemGuarantee } from './guarantee.ts';
import type { Call } from './history.ts';
import { failedToSwap, tookNoEffect } from './model.ts';

export interface AnswerCounts {
  readonly invoked: number;
  /** Operations with a result, including a missing key and a failed comparison. */
  readonly answered: number;
  /** The answered operations that wrote or found a value. */
  readonly succeeded: number;
  /** Operations that were refused with an error and had no effect. */
  readonly failed: number;
  /** Operations that timed out, got an indefinite error, or are still in progress. */
  readonly unknown: number;
  /** `answered / invoked`; 0 if there are no operations. */
  readonly share: number;
}

export const NOTHING_ANSWERED = 'no operation was answered';

/** What a verdict on a history rests on. */
export interface HistoryEvidence {
  readonly verdict: Pick<LinearizabilityVerdict, 'type'>;
  readonly answered: AnswerCounts;
  /** What `verdict` is about. @default linearizability */
  readonly guarantee?: SystemGuarantee | undefined;
  /** A user's program must also write or find a value, or else it could answer "no such key" to everything. */
  readonly isProgram: boolean;
  /** What a file leaves open about its operations, as clauses. */
  readonly gaps?: readonly string[];
}

export type HistoryState = 'passed' | 'violation' | 'unanswered' | 'unknown';

export interface ProgramVerdict {
  readonly state: HistoryState;
  readonly text: string;
}

export function countAnswers(calls: readonly Call[]): AnswerCounts {
  const invoked = calls.length;
  let [failed, answered, succeeded] = [0, 0, 0];
  for (const call of calls) {
    const { result } = call;
    if (tookNoEffect(call)) failed++;
    else if (result !== null) {
      answered++;
      if (!failedToSwap(result) && (result.type !== 'value' || result.value !== null)) succeeded++;
    }
  }
  return {
    invoked,
    answered,
    succeeded,
    failed,
    unknown: invoked - answered - failed,
    share: answered / (invoked || 1),
  };
}

export function historyStateOf({ verdict, answered, isProgram, gaps = [] }: HistoryEvidence): HistoryState {
  if (verdict.type === 'violation') return 'violation';
  if ((isProgram ? answered.succeeded : answered.answered) === 0) return 'unanswered';
  return verdict.type === 'unknown' || gaps.length > 0 ? 'unknown' : 'passed';
}

/** Words the state of a program's history. */
export function programVerdict(evidence: HistoryEvidence): ProgramVerdict {
  return { state: historyStateOf(evidence), text: `${programVerdictTitle(evidence)}.` };
}

export function programVerdictTitle(evidence: HistoryEvidence): string {
  const { invoked, answered, share } = evidence.answered;
  // Never round to 0 % or 100 %.
  const percent = share === 0 || share === 1 ? share * 100 : Math.min(99, Math.max(1, Math.round(share * 100)));
  const count = `${answered} of ${plural(invoked, 'operation')} answered (${percent} %)`;
  const lack = answered > 0 ? ', but none wrote or found a value' : '';
  const limit = evidence.gaps?.[0] ?? 'the search for an order reached its limit';
  const texts = {
    passed: `Linearizable; ${count}`,
    violation: `Not linearizable; ${count}`,
    unanswered: `Not passed: ${invoked === 0 ? 'no operation was requested' : count + lack}`,
    unknown: `Undecided: ${limit}; ${count}`,
  };
  return texts[historyStateOf(evidence)];
}
