/**
 * Counts the answered operations. A history without answers is trivially linearizable, so the verdict alone says
 * little.
 */
import { plural } from '#util/plural.ts';
import type { LinearizabilityVerdict } from './check.ts';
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

export interface ProgramVerdict {
  readonly state: 'passed' | 'violation' | 'unanswered' | 'unknown';
  readonly text: string;
}

export function countAnswers(calls: readonly Call[]): AnswerCounts {
  const invoked = calls.length;
  const failed = calls.filter(tookNoEffect).length;
  const results = calls.flatMap((call) => (tookNoEffect(call) ? [] : (call.result ?? [])));
  const answered = results.length;
  const succeeded = results.filter((one) => !failedToSwap(one) && (one.type !== 'value' || one.value !== null)).length;
  return {
    invoked,
    answered,
    succeeded,
    failed,
    unknown: invoked - answered - failed,
    share: answered / (invoked || 1),
  };
}

/** Judges a program's history. It has passed only if it is linearizable and some operation has succeeded. */
export function programVerdict(
  type: LinearizabilityVerdict['type'],
  { invoked, answered, succeeded, share }: AnswerCounts,
): ProgramVerdict {
  // Never round to 0 % or 100 %.
  const percent = share === 0 || share === 1 ? share * 100 : Math.min(99, Math.max(1, Math.round(share * 100)));
  const count = `${answered} of ${plural(invoked, 'operation')} answered (${percent} %)`;
  if (type === 'violation') return { state: type, text: `Not linearizable; ${count}.` };
  if (invoked === 0) return { state: 'unanswered', text: 'Not passed: no operation was requested.' };
  if (succeeded === 0)
    return {
      state: 'unanswered',
      text: `Not passed: ${count}${answered > 0 ? ', but none wrote or found a value' : ''}.`,
    };
  if (type === 'unknown')
    return { state: type, text: `Undecided: the search for an order reached its limit; ${count}.` };
  return { state: 'passed', text: `Linearizable; ${count}.` };
}
