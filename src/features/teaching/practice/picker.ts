/** Picks the questions of one kind, balanced against both misconceptions and blind guessing. */
import { ariseForm } from '#protocols/kit/arise-question.ts';
import type { GivenState } from '#protocols/kit/given.ts';
import type { QuestionDraft, QuestionKind } from '#protocols/kit/practice.ts';
import type { Reachability } from '#protocols/kit/reachability.ts';
import { nodesOf } from '#scenario/schema.ts';
import { assert } from '#util/assert.ts';
import { nextFloat, nextItem, shuffled, type Random } from '#util/random.ts';
import { OfferBalance, offersOf, type Offer } from './balance.ts';
import { BeliefBalance } from './belief-balance.ts';
import { climb } from './climb.ts';

/** The drafts that are added before each pick, and the steps of the climb to each. Two options need far fewer. */
const EFFORT = { climbs: 5, steps: 120 };
const YES_OR_NO_EFFORT = { climbs: 3, steps: 50 };
/** No seed is known to come near this many climbs without a question. */
const CLIMBS_LIMIT = 1000;
/** Each climb favours other forms of the right option by up to this cost, so that the pick has a choice. */
const FORM_NOISE = 16;
/** The cost of leaving out the answer of a misconception, which the diagnosis then cannot see. */
const UNOFFERED_COST = 1.2;

/** Of three yes-or-no questions, one has each answer. The third leans to no, because misconceptions lean to yes. */
const THIRD_IS_YES = 0.4;

interface Candidate {
  readonly key: string;
  readonly offer: Offer;
  /** Each misconception's chance of the right answer. A student whose answer is not offered guesses. */
  readonly scores: readonly number[];
}

export interface SetContext {
  readonly random: Random;
  readonly focus: string | undefined;
  /** The keys of the set's questions so far. */
  readonly asked: Set<string>;
  reach(state: GivenState): Reachability;
}

export class QuestionPicker {
  readonly kind: QuestionKind;
  readonly #context: SetContext;
  readonly #beliefs: BeliefBalance;
  readonly #looks = new OfferBalance();
  #candidates: Candidate[] = [];
  /** The next answers to yes-or-no questions. Balancing them one at a time would make them alternate. */
  #deck: string[] = [];
  /** The third answer of the next deck, if it has to make up for that of the last. */
  #owed: boolean | null = null;

  constructor(kind: QuestionKind, context: SetContext) {
    this.kind = kind;
    this.#context = context;
    this.#beliefs = new BeliefBalance(kind, context.focus, context.random);
  }

  /** Yields `progress` after each climb. */
  *next(progress: number): Generator<number, Pick<Candidate, 'key' | 'offer'>> {
    const { random, asked, reach } = this.#context;
    const { climbs, steps } = this.kind.isYesOrNo ? YES_OR_NO_EFFORT : EFFORT;
    if (this.kind.isYesOrNo && this.#deck.length === 0) this.#deal();
    const wanted = this.#deck.pop();
    for (let done = 1; ; done++) {
      assert(done < CLIMBS_LIMIT, 'the histories give enough different questions');
      this.#candidates = [...this.#candidates.filter(({ key }) => !asked.has(key)), ...this.#sample(steps, wanted)];
      yield progress;
      const fitting = this.#candidates.filter(
        ({ offer }) => wanted === undefined || offer.question.right.form === wanted,
      );
      if (done < climbs || fitting.length === 0) continue;
      const priced = fitting.map((one) => {
        const unoffered = one.scores.filter((score) => score > 0 && score < 1).length;
        return { ...one, cost: this.#beliefs.costOf(one.scores) + UNOFFERED_COST * unoffered };
      });
      const { key, offer, scores } = this.#looks.pick(priced, random);
      asked.add(key);
      // Every state comes from a history, but a file cannot show that. If the search cannot either, loading warns.
      if (reach(offer.question.given).type !== 'reachable') continue;
      this.#looks.add(offer);
      this.#beliefs.add(scores);
      return { key, offer };
    }
  }

  #deal(): void {
    const { random } = this.#context;
    const third = this.#owed ?? nextFloat(random) < THIRD_IS_YES;
    this.#owed = this.#owed === null ? !third : null;
    this.#deck = shuffled(random, [true, false, third].map(ariseForm));
  }

  #sample(steps: number, wanted: string | undefined): Candidate[] {
    const { kind } = this;
    const { random, asked } = this.#context;
    const formCosts = new Map<string, number>();
    const costOf = ({ form, catches }: QuestionDraft): number => {
      if (wanted !== undefined && form !== wanted) return Infinity;
      if (!formCosts.has(form)) formCosts.set(form, this.#looks.costOfForm(form) + FORM_NOISE * nextFloat(random));
      return formCosts.get(form)! + this.#beliefs.costOf(catches.map((isCaught) => Number(!isCaught)));
    };
    const draft = climb({ kind, nodes: nodesOf(nextItem(random, kind.sizes)), steps, taken: asked, costOf }, random);
    const question = draft?.write(this.#context);
    if (question == null) return [];
    const key = draft!.key();
    return offersOf(question).map((offer) => {
      const texts = [question.right, ...offer.wrong].map(({ text }) => text);
      const scores = question.believed.map((text) =>
        texts.includes(text) ? Number(text === texts[0]) : 1 / texts.length,
      );
      return { key, offer, scores };
    });
  }
}
