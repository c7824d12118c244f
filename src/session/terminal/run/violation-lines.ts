/** The summary's lines about a run's violations: the checks that failed, the cause, and the harm. */
import { earlierMistake } from '#cluster/world/by-hand/mistake.ts';
import { afterEvent, placeText } from '#cluster/world/place.ts';
import { foundWith, harmIn, ruleSentence, tellViolations } from '#cluster/world/violations.ts';
import type { ViolationWorld, World } from '#cluster/world/world.ts';
import { CHECK_FAILED } from '#cluster/world/assumptions.ts';
import { namedText } from '#protocols/kit/named-text.ts';
import { violationText } from '#protocols/violation-text.ts';
import { capital, clockText } from '#util/format.ts';

/** @param violations the run's, in order */
export function violationLines(world: World, violations: readonly ViolationWorld[]): string[] {
  if (violations.length === 0) return [];
  const harm = harmIn({ name: world.protocol }, violations);
  const cause = causeText(world, violations, harm);
  return [
    ...(cause === null ? [] : [`  cause    ${cause}`]),
    `  harm     ${harm === null ? 'none was found in this run’s decisions and answers' : `${whereText(world, harm)}: ${capital(violationText(harm.text))}.`}`,
    `  VIOLATED ${[...new Set(violations.map(({ check }) => check))].join(', ')}`,
  ];
}

/** Returns `null` if the harm is all that is known, as with a program that reports only its commits. */
function causeText(world: World, violations: readonly ViolationWorld[], harm: ViolationWorld | null): string | null {
  const first = violations[0]!;
  const telling = tellViolations({ name: world.protocol }, foundWith(world, violations, first));
  const earlier = earlierMistake(world.steps, first, telling.action);
  const assumption = world.mutant == null && world.breach !== CHECK_FAILED && world.breach;
  const reason = assumption ? `${capital(namedText(assumption))}.` : '';
  if (earlier === null && telling.cause === harm) return reason || null;
  const { action, rule } = earlier ?? telling;
  const where = earlier ? `step ${earlier.step}` : whereText(world, telling.cause);
  return [`${where}:`, reason, action, rule && ruleSentence(rule)].filter(Boolean).join(' ');
}

function whereText(world: World, violation: ViolationWorld): string {
  return placeText(world, afterEvent(violation), clockText);
}
