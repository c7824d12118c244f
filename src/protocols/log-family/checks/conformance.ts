import type { Violation } from '#protocols/kit/proofs/checker.ts';
import { violationOf } from '#protocols/kit/proofs/violation.ts';

export function notStep(action: string, done: string, why: string, events: readonly number[]): Violation {
  const article = /^[AEIOU]/.test(action) ? 'an' : 'a';
  return violationOf(action, 0, `${done}, which is not ${article} ${action} step: ${why}`, events);
}
