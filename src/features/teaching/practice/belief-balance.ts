/** Keeps each misconception's score in one kind of question near chance, so that neither it nor its opposite pays. */
import type { QuestionKind } from '#protocols/kit/practice.ts';
import { nextFloat, type Random } from '#util/random.ts';

/** The share of the questions that a misconception should get right. */
const TARGET = 0.22;
/** With two options, a rule that is mostly wrong would be as useful as one that is mostly right. */
const YES_OR_NO_TARGET = 0.5;
/** What a squared lead costs, in those of blind rules. With more options, falling short of the target does little harm. */
const WEIGHT = 8;
const SHORT_WEIGHT = 0.3;
const FOCUS_COST = 100;

export class BeliefBalance {
  readonly #isYesOrNo: boolean;
  readonly #target: number;
  readonly #focus: number;
  /** Each misconception's lead over the target, in questions. */
  readonly #leads: number[];

  /** @param focus a misconception that every question should catch, unless that would give the answers away */
  constructor({ misconceptions, isYesOrNo }: QuestionKind, focus: string | undefined, random: Random) {
    this.#isYesOrNo = isYesOrNo === true;
    this.#target = isYesOrNo ? YES_OR_NO_TARGET : TARGET;
    this.#focus = isYesOrNo ? -1 : misconceptions.indexOf(focus ?? '');
    // Half of an odd number of questions is a tie. A small head start breaks it, mostly against the misconception.
    this.#leads = misconceptions.map(() => (isYesOrNo ? (nextFloat(random) - 0.35) / 2 : 0));
  }

  /** @param scores each misconception's chance of the right answer */
  costOf(scores: readonly number[]): number {
    return scores.reduce((cost, score, at) => {
      if (at === this.#focus) return cost + FOCUS_COST * score;
      const lead = this.#leads[at]! + score - this.#target;
      return cost + (lead > 0 || this.#isYesOrNo ? WEIGHT : SHORT_WEIGHT) * lead * lead;
    }, 0);
  }

  add(scores: readonly number[]): void {
    scores.forEach((score, at) => (this.#leads[at]! += score - this.#target));
  }
}
