/** Tells once what went wrong in a step: what a node did, which rule forbids it, and what follows. */
import { mutantNamed } from '#protocols/kits.ts';
import { harmIn, harmSentence, ruleSentence, tellViolations } from '../violations.ts';
import type { Mistake, OpenStep, World } from '../world-types.ts';
import { departureAction, miscountedSentence } from './departures.ts';

/** Returns `undefined` if the step keeps the rules. Call it while the step is the world's last. */
export function mistakeIn(world: World, open: OpenStep): Mistake | undefined {
  const protocol = { name: world.protocol };
  // A mutant's departure is the cause of whatever the checks find in the same step.
  if (open.departures.length > 0) {
    const { rule, risk } = mutantNamed(world.protocol, world.mutant!);
    const harm = harmIn(protocol, open.violations);
    const action = departureAction(world, open);
    const followed = harm ? harmSentence(harm) : (miscountedSentence(world, open) ?? null);
    const isNew = firstBreach(world, rule!) === null;
    return { action, rule: rule!, result: followed ?? (isNew ? `So ${risk}.` : null) };
  }
  if (open.violations.length === 0) return undefined;
  const { action, rule, cause, harm } = tellViolations(protocol, open.violations);
  return { action, rule, result: harm === null || harm === cause ? null : harmSentence(harm) };
}

export function mistakeSentences(world: World, { action, rule, result }: Mistake): string[] {
  const first = rule === null ? null : firstBreach(world, rule);
  const breach = first === null ? rule && ruleSentence(rule) : `That breaks the same rule as step ${first}.`;
  return [action, breach, result].filter((sentence) => sentence !== null);
}

/**
 * Returns the mistake behind a violation, unless `action` tells it. By hand, a mutant's mistake is seen at once, and
 * the checks may notice it only steps later.
 */
export function earlierMistake(steps: World['steps'], violation: { readonly seq: number }, action: string) {
  const at = steps.findIndex(({ mistake, seq }) => mistake !== undefined && seq < violation.seq);
  const mistake = steps[at]?.mistake;
  return mistake === undefined || mistake.action === action ? null : { ...mistake, step: at + 1 };
}

/** Returns the number of the first earlier step that broke a rule. */
function firstBreach({ steps }: World, rule: string): number | null {
  const at = steps.findIndex(({ mistake }) => mistake?.rule === rule);
  return at < 0 || at === steps.length - 1 ? null : at + 1;
}
