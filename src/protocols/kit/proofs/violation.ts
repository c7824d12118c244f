import { ENGINE_ALL_VIOLATIONS } from '../engine.ts';
import type { Violation } from './checker.ts';

/** Placeholder event number for evidence that is not in the event log. */
export const NO_EVENT = -1;

/**
 * Builds a violation.
 * @param events numbers of the events involved, in any order; duplicates and `NO_EVENT` are dropped
 * @param ofEngine3 the wording for runs up to engine 3, if different (engine.ts)
 */
export function violationOf(
  check: string,
  slot: number,
  text: string,
  events: readonly number[],
  ofEngine3?: string,
): Violation {
  const known = new Set(events.filter((seq) => seq !== NO_EVENT));
  const found = { check, slot, text, events: [...known].sort((a, b) => a - b) };
  return ofEngine3 === undefined ? found : { ...found, ofEngine3 };
}

/** Joins the results of two checks, so that neither hides the other. Released engines record only the first. */
export function both(first: Violation | null, second: Violation | null): Violation | null {
  if (first === null || second === null) return first ?? second;
  return { ...first, also: { last: second, earlier: first.also } };
}

export function allOf(...violations: readonly (Violation | null)[]): Violation | null {
  return violations.reduce(both, null);
}

/** Takes joined violations apart, in order. */
export function eachOf({ also, ...first }: Violation): Violation[] {
  const further: Violation[] = [];
  for (let one = also; one !== undefined; one = one.earlier) further.push(one.last);
  return [first, ...further.reverse().flatMap(eachOf)];
}

/**
 * Whether to run a further check that also records history. Released engines skipped it after a violation, and what
 * they found later depends on that.
 */
export function checksOn({ engine }: { readonly engine: number }, found: Violation | null): boolean {
  return found === null || engine >= ENGINE_ALL_VIOLATIONS;
}
