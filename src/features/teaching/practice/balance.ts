/**
 * Picks questions, wrong options and places so that the look of an option says nothing about whether it is right. For
 * each blind rule, such as "take the longest", it tracks the lead over chance, and takes the question that brings all
 * leads closest to zero.
 */
import type { PracticeOption, PracticeQuestion, WrongOption } from '#protocols/kit/practice.ts';
import { nextFloat, nextItem, shuffled, type Random } from '#util/random.ts';

const OPTIONS_MAX = 4;
const OPTIONS_MIN = 3;
/** What a fourth option is worth, in squared leads, the unit of a candidate's `cost`. */
const OPTION_BONUS = 0.5;
/** A rule about forms counts more, because the rules about cues are many and mostly agree. */
const FORM_WEIGHT = 2;
/** Breaks ties at random. Otherwise the first question of every set would lean the same way. */
const NOISE = 1;
/** How far a place may get ahead of its share. A strict rotation would let a student predict the next place. */
const PLACE_LEAD_MAX = 1;
/** In a long set, the limit grows to this share of the questions, or places would be at it most of the time. */
const PLACE_LEAD_SHARE = 0.1;

/** The lead of each rule over chance, in questions. */
type Leads = Map<string, number>;

export interface Offer {
  readonly question: PracticeQuestion;
  readonly wrong: readonly WrongOption[];
  readonly leads: Leads;
}

const FILLERS = new Set(['a', 'and', 'or', 'only']);

type Worded = PracticeOption & { readonly words: readonly string[] };

const worded = (option: PracticeOption): Worded => ({
  ...option,
  words: option.text
    .toLowerCase()
    .match(/[\w-]+/g)!
    .filter((word) => !FILLERS.has(word)),
});
const shared = (a: Worded, b: Worded): number => a.words.filter((word) => b.words.includes(word)).length;
const sum = (numbers: readonly number[]): number => numbers.reduce((total, one) => total + one, 0);

const cues: { readonly [name: string]: (option: Worded, others: readonly Worded[]) => number } = {
  length: ({ text }) => text.length,
  oddLength(option, others) {
    const lengths = [option, ...others].map(({ text }) => text.length).sort((a, b) => a - b);
    return Math.abs(2 * option.text.length - lengths[others.length >> 1]! - lengths[lengths.length >> 1]!);
  },
  alphabet: ({ text }, others) => others.filter((other) => other.text < text).length,
  similarity: (option, others) =>
    sum(
      others.map((other) =>
        Math.round((60 * shared(option, other)) / (option.words.length + other.words.length - shared(option, other))),
      ),
    ),
  size: ({ size }) => size,
  overlap: (option, others) => sum(others.map((other) => shared(option, other))),
  distance: (option, others) =>
    sum(others.map((other) => option.words.length + other.words.length - 2 * shared(option, other))),
};

/** Returns each way to ask the question with three or four options, or with all if it needs them. */
export function offersOf(question: PracticeQuestion): Offer[] {
  return question.wrong
    .reduce<WrongOption[][]>((found, one) => [...found, ...found.map((some) => [...some, one])], [[]])
    .filter(({ length }) =>
      question.needsAllOptions
        ? length === question.wrong.length
        : length + 1 >= OPTIONS_MIN && length + 1 <= OPTIONS_MAX,
    )
    .map((wrong) => ({ question, wrong, leads: leadsOf([question.right, ...wrong].map(worded)) }));
}

/** @param options the right one first */
function leadsOf(options: readonly Worded[]): Leads {
  const leads: Leads = new Map();
  const score = (rule: string, picks: readonly boolean[]): void => {
    const count = picks.filter(Boolean).length;
    if (count > 0) leads.set(rule, Number(picks[0]) / count - 1 / options.length);
  };
  for (const [name, cue] of Object.entries(cues)) {
    const ratings = options.map((option, i) => cue(option, options.toSpliced(i, 1)));
    const [least, most] = [Math.min(...ratings), Math.max(...ratings)];
    score(
      `least ${name}`,
      ratings.map((rating) => rating === least),
    );
    score(
      `most ${name}`,
      ratings.map((rating) => rating === most),
    );
    score(
      `middle ${name}`,
      ratings.map((rating) => rating !== least && rating !== most),
    );
  }
  for (const { form, size } of options) {
    score(
      `form of size ${size}`,
      options.map((option) => option.size === size),
    );
    score(
      `form ${form}`,
      options.map((option) => option.form === form),
    );
    score(
      `not form ${form}`,
      options.map((option) => option.form !== form),
    );
  }
  return leads;
}

/** Balances the questions of one kind. */
export class OfferBalance {
  readonly #leads: Leads = new Map();

  /** Roughly what it costs if the next right option has this form. */
  costOfForm(form: string): number {
    return 2 * FORM_WEIGHT * (this.#leads.get(`form ${form}`) ?? 0);
  }

  pick<T extends { readonly offer: Offer; readonly cost: number }>(candidates: readonly T[], random: Random): T {
    const noise = new Map<string, number>();
    const leadOf = (rule: string): number => {
      if (!noise.has(rule)) noise.set(rule, NOISE * (nextFloat(random) - 0.5));
      return (this.#leads.get(rule) ?? 0) + noise.get(rule)!;
    };
    const costs = candidates.map(({ offer: { wrong, leads }, cost }) => {
      const growth = sum(
        [...leads].map(([rule, lead]) => (rule.includes('form') ? FORM_WEIGHT : 1) * lead * (2 * leadOf(rule) + lead)),
      );
      return growth + cost - OPTION_BONUS * wrong.length;
    });
    return candidates[costs.indexOf(costs.reduce((a, b) => Math.min(a, b)))]!;
  }

  add({ leads }: Offer): void {
    for (const [rule, lead] of leads) this.#leads.set(rule, (this.#leads.get(rule) ?? 0) + lead);
  }
}

/** Balances the places of the right options in a set. */
export class PlaceBalance {
  readonly #leads = Array.from({ length: OPTIONS_MAX }, () => 0);
  #arranged = 0;

  arrange({ question, wrong }: Offer, random: Random): (PracticeOption | WrongOption)[] {
    const leads = this.#leads.slice(0, wrong.length + 1);
    const limit = Math.max(PLACE_LEAD_MAX, PLACE_LEAD_SHARE * this.#arranged++, Math.min(...leads));
    const place = nextItem(
      random,
      leads.flatMap((lead, i) => (lead <= limit ? i : [])),
    );
    leads.forEach((lead, i) => (this.#leads[i] = lead + Number(i === place) - 1 / leads.length));
    return shuffled<PracticeOption>(random, wrong).toSpliced(place, 0, question.right);
  }
}
