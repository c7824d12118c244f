import type { Violation } from '#kit/proofs/checker.ts';
import { violationOf } from '#kit/proofs/violation.ts';

export function notStep(action: string, done: string, why: string, events: readonly number[]): Violation {
  const article = /^[AEIOU]/.test(action) ? 'an' : 'a';
  return violationOf(action, 0, `${done}, which is not ${article} ${action} step: ${why}`, events);
}
