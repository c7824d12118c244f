import type { Requirement } from '#scenario/judge/verdict.ts';

/** The verdict on a program that did nothing wrong, but too little to pass. */
export function lacking(why: string, requirement: Requirement) {
  return { state: 'unanswered', text: `Not passed: ${why}.`, gap: { text: why, requirement } } as const;
}
