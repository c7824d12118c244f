/**
 * Can this state arise? No cluster can start from a state that breaks its rules, so the stage shows a reachable state,
 * and the question changes one disk of it.
 */
import type { GivenState } from './given.ts';
import type { PracticeOption, PracticeQuestion, QuestionContext } from './practice.ts';

export interface Supposition extends Pick<PracticeQuestion, 'given' | 'hint' | 'point'> {
  readonly supposed: GivenState;
  /** The change, as sentences for the student, and as the condition of an expectation: `n2 has log 1 1 3`. */
  readonly say: string;
  readonly condition: string;
  /** What the draft took for the answer. The search for a history has to agree. */
  readonly canArise: boolean;
  readonly believed: readonly boolean[];
  /** The comment on the wrong answer. */
  readonly why: string;
}

export const ariseForm = (canArise: boolean): string => (canArise ? 'Yes' : 'No');

export function ariseQuestion(supposition: Supposition, { reach }: QuestionContext): PracticeQuestion | null {
  const { given, hint, point, supposed, say, condition, canArise, believed, why } = supposition;
  const found = reach(supposed);
  if (found.type !== (canArise ? 'reachable' : 'unreachable')) return null;
  if (found.type === 'reachable' && !found.history().isPlain) return null;
  const optionOf = (can: boolean): PracticeOption => ({
    text: ariseForm(can),
    size: 1,
    form: ariseForm(can),
    expect: [`the given state ${can ? 'can' : 'cannot'} arise if ${condition}`],
  });
  return {
    given,
    hint,
    point,
    say: `${say} Can that state arise?`,
    right: optionOf(canArise),
    wrong: [{ ...optionOf(!canArise), why }],
    believed: believed.map(ariseForm),
    needsAllOptions: true,
    explain:
      found.type === 'reachable'
        ? 'This history obeys the paper’s rules, and ends in the question’s state.'
        : `In the question’s state, ${found.why}.`,
    way: null,
  };
}
