/** What a lesson says after its last step. */
import * as z from 'zod';

const RULES_MAX = 6;

export const endingFields = {
  learned: z.string().trim().min(1).max(500).exactOptional(),
  rules: z.array(z.string().trim().min(1).max(200)).min(1).max(RULES_MAX).exactOptional(),
};

export const endingMeanings: Readonly<Record<keyof typeof endingFields, string>> = {
  learned: 'With `steps`: what the lesson has taught, in at most three sentences. It is the lesson’s last card.',
  rules: `With \`learned\`: a list of 1 to ${RULES_MAX} short rules, numbered on that card.`,
};

export interface LessonEnding {
  readonly learned: string;
  readonly rules: readonly string[];
}

/** Returns `null` for a lesson that ends with its last step. */
export function endingOf({ learned, rules = [] }: Partial<LessonEnding>): LessonEnding | null {
  return learned === undefined ? null : { learned, rules };
}

export function checkEnding(scenario: Partial<LessonEnding> & { steps?: unknown }, context: z.RefinementCtx): void {
  const refuse = (field: string, message: string) => context.addIssue({ code: 'custom', path: [field], message });
  if (scenario.rules !== undefined && scenario.learned === undefined)
    refuse('rules', 'needs "learned": say there what the lesson has taught');
  if (scenario.learned !== undefined && scenario.steps === undefined)
    refuse('learned', 'ends a lesson, but this file has no "steps": add them, or write the text in "about"');
}
