import type { LessonStep } from '#scenario/teaching/lesson-steps.ts';
import { hashText } from '#util/random.ts';
import type { StepOutline } from './view.ts';

/** Saved progress holds these keys, so the way in which they are made must not change. */
export function outlineOf({ kind, say }: Pick<LessonStep, 'kind' | 'say'>): StepOutline {
  return { key: hashText(say.trim()), isQuestion: kind === 'predict' };
}
