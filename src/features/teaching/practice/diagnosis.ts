/** Scores a practice set, and finds the misconception that explains the wrong answers. */
import type { Misconception } from '#protocols/kit/practice.ts';
import { practiceKits } from '#protocols/practice.ts';

/** How often a student is assumed to pick something other than what their rule says. */
const SLIP = 0.1;
/** A misconception is named only if it gives this many of the wrong answers, and no fewer than contradict it. */
const AGREEING_MIN = 2;
/** It must also make the answers this many times as likely as slips or guesses do, because a dozen are tried. */
const ODDS_MIN = 8;
/** The odds that a student applies a misconception to only some kinds of question. */
const PARTLY = 0.2;
/** Odds within this factor are a tie, which goes to the misconception that gives more of the wrong answers. */
const TIE = 2;

export interface MarkedQuestion {
  readonly answers: readonly unknown[];
  /** From 0; null for a step that asks nothing. */
  readonly right: number | null;
  /** The answers that are right by the paper where the implementation differs, or the reverse. */
  readonly alsoRight?: readonly number[];
  /** The answer that each misconception gives, from 1; 0 if it is not offered. */
  readonly misconceptions?: { readonly [name: string]: number } | undefined;
}

export interface Diagnosis {
  readonly questions: number;
  readonly right: number;
  readonly wrong: number;
  /** `explains` lists the steps, from 1, whose wrong answers it gives. */
  readonly misconception: (Misconception & { readonly name: string; readonly explains: readonly number[] }) | null;
}

/** Questions of one kind know the same misconceptions. */
const kindOf = ({ misconceptions = {} }: MarkedQuestion): string => Object.keys(misconceptions).join();

/** @param picks the first answer to each step, from 0; null if the student gave none */
export function diagnose(
  protocol: string,
  steps: readonly MarkedQuestion[],
  picks: readonly (number | null)[],
): Diagnosis {
  const answered = steps.flatMap((step, at) => {
    const pick = picks[at] ?? null;
    if (step.right === null || pick === null) return [];
    return { ...step, right: step.alsoRight?.includes(pick) ? pick : step.right, pick, number: at + 1 };
  });
  type Answered = (typeof answered)[number];
  const wrong = answered.filter(({ pick, right }) => pick !== right);
  /** The chance of all picks for a student who intends these answers, and guesses where that is -1. */
  const likelihood = (intended: (one: Answered) => number): number =>
    answered.reduce((product, one) => {
      const { length } = one.answers;
      return product * (intended(one) < 0 ? 1 / length : intended(one) === one.pick ? 1 - SLIP : SLIP / (length - 1));
    }, 1);
  const baseline = Math.max(
    likelihood(({ right }) => right),
    likelihood(() => -1),
  );
  const failedKinds = new Set(wrong.map(kindOf));
  const fitting = Object.entries(practiceKits[protocol]?.misconceptions ?? {})
    .map(([name, misconception]) => {
      const intended = ({ misconceptions, right }: Answered): number => (misconceptions?.[name] ?? right + 1) - 1;
      const explains = wrong.filter((one) => intended(one) === one.pick).map(({ number }) => number);
      const against = wrong.filter((one) => intended(one) >= 0).length - explains.length;
      const partly = PARTLY * likelihood((one) => (failedKinds.has(kindOf(one)) ? intended(one) : one.right));
      const odds = Math.max(likelihood(intended), partly) / baseline;
      return { found: { ...misconception, name, explains }, against, odds };
    })
    .filter(({ found, against, odds }) => found.explains.length >= Math.max(AGREEING_MIN, against) && odds >= ODDS_MIN)
    .sort((a, b) => b.odds - a.odds);
  const [best] = fitting
    .filter(({ odds }) => odds * TIE >= fitting[0]!.odds)
    .sort((a, b) => b.found.explains.length - a.found.explains.length);
  return {
    questions: steps.filter(({ right }) => right !== null).length,
    right: answered.length - wrong.length,
    wrong: wrong.length,
    misconception: best?.found ?? null,
  };
}
