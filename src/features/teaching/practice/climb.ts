/**
 * Finds a telling state by hill climbing. In a random history most wrong rules give the right answer, and states that
 * catch many of them at once are too rare to wait for.
 */
import type { Dice, QuestionDraft, QuestionKind } from '#protocols/kit/practice.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { nextFloat, nextInteger, nextItem, type Random } from '#util/random.ts';

/** More than any row of dice needs. */
const ROW_LENGTH = 40;
/** A step changes up to this share of the rolls. Most single changes make no difference to a question. */
const CHANGED_SHARE = 0.1;

export interface Climb {
  readonly kind: QuestionKind;
  readonly nodes: readonly NodeId[];
  readonly steps: number;
  /** The keys of the drafts that must not be returned. */
  readonly taken: ReadonlySet<string>;
  costOf(draft: QuestionDraft): number;
}

/** Returns the cheapest draft on the way; null if every state was trivial. */
export function climb({ kind, nodes, steps, taken, costOf }: Climb, random: Random): QuestionDraft | null {
  let best: { draft: QuestionDraft; cost: number; rolls: number[]; used: number[] } | null = null;
  for (let step = 0; step < steps; step++) {
    const rolls: number[] = best?.rolls.slice() ?? [];
    if (best !== null)
      for (let left = nextInteger(random, 1, Math.ceil(CHANGED_SHARE * best.used.length)); left > 0; left--)
        rolls[nextItem(random, best.used)] = nextFloat(random);
    const used: number[] = [];
    const dice: Dice = (row) => {
      let at = row * ROW_LENGTH;
      return (sides) => {
        used.push(at);
        return Math.floor(sides * (rolls[at++] ??= nextFloat(random)));
      };
    };
    const [found] = kind
      .draft(dice, nodes)
      .map((draft) => ({ draft, cost: costOf(draft) }))
      .sort((a, b) => a.cost - b.cost);
    // An equal cost is taken too, because most improvements need several changes.
    if (found !== undefined && found.cost <= (best?.cost ?? Infinity) && !taken.has(found.draft.key()))
      best = { ...found, rolls, used };
  }
  return best?.draft ?? null;
}
