/** Ways to answer multiple-choice questions without knowing the subject, and how far each one beats chance. */
import type { LessonStep } from '#scenario/teaching/lesson-steps.ts';

export interface Question {
  readonly say: string;
  readonly options: readonly string[];
  /** Index of the right option. */
  readonly right: number;
  readonly hint?: string | undefined;
  /** The explanation that the learner read just before. */
  readonly lead?: string | undefined;
}

export interface RuleScore {
  readonly rule: string;
  /** The expected number of right answers. A rule that leaves several options picks among them at random. */
  readonly right: number;
  /** The lead over random guessing, in percentage points. */
  readonly points: number;
}

/** The lead over chance that no rule may exceed, in percentage points. */
export const POINTS_MAX = 10;

/** Rates an option. The rule picks the options with the highest rating. */
type Rule = (text: string, index: number, question: Question, earlier: readonly Question[]) => number;

const FILLERS = new Set('a an and are as at be by for has in is it its of on that the to with'.split(' '));

const wordsOf = (text: string): string[] => text.toLowerCase().match(/[\p{L}\d]+(?:\.\d+)?/gu) ?? [];
const keywordsOf = (text: string): Set<string> => new Set(wordsOf(text).filter((word) => !FILLERS.has(word)));
const overlap = (text: string, other = ''): number =>
  [...keywordsOf(text)].filter((word) => keywordsOf(other).has(word)).length;
const othersOf = ({ options }: Question, index: number): string[] => options.filter((_, i) => i !== index);
const sum = (numbers: readonly number[]): number => numbers.reduce((total, one) => total + one, 0);

function has(pattern: RegExp): Rule {
  return (text) => Number(pattern.test(text));
}

/** Each cue gives two rules: pick the option with the most of it, or the one with the least. */
const cues: Readonly<Record<string, Rule>> = {
  characters: (text) => text.length,
  words: (text) => wordsOf(text).length,
  'distance from the middle length': (text, _, { options }) => {
    const lengths = options.map(({ length }) => length).sort((a, b) => a - b);
    return Math.abs(2 * text.length - lengths[(lengths.length - 1) >> 1]! - lengths[lengths.length >> 1]!);
  },
  'distance from the middle position': (_, index, { options }) => Math.abs(2 * index - options.length + 1),
  'alphabetical rank': (text, _, { options }) => options.filter((other) => other < text).length,
  '"No"': has(/^no\b/i),
  '"Yes"': has(/^yes\b/i),
  '"nothing" or "nobody"': has(/\b(?:nothing|nobody|none|neither)\b/i),
  negation: has(/\b(?:no|not|never|nothing|nobody|none|neither|cannot|without)\b/i),
  'refusing or waiting': has(/\b(?:refus|reject|wait|block|stuck|ignor)/i),
  'absolute words': has(/\b(?:always|never|all|every\w*|only|any|must|cannot|both)\b/i),
  hedges: has(/\b(?:may|might|can|could|some|still|yet|until|unless)\b/i),
  'a reason': has(/\b(?:because|since|as|so)\b|:/i),
  '"because"': has(/\bbecause\b/i),
  '"but"': has(/\b(?:but|although|though)\b/i),
  '"and"': has(/\band\b/i),
  commas: (text) => text.split(',').length,
  'a number': has(/\b\d/),
  'names of nodes': (text) => text.match(/\b[nc]\d+\b/g)?.length ?? 0,
  'a majority': has(/\b(?:majorit|quorum)/i),
  'size of the last number': (text) => Number(text.match(/\d+(?:\.\d+)?/g)?.at(-1) ?? 0),
  'words of the question': (text, _, { say }) => overlap(text, say),
  'words of the hint': (text, _, { hint }) => overlap(text, hint),
  'words of the previous explanation': (text, _, { lead }) => overlap(text, lead),
  'words of the previous right answer': (text, _index, _question, earlier) =>
    overlap(text, earlier.at(-1)?.options[earlier.at(-1)!.right]),
  'words of the other options': (text, index, question) =>
    sum(othersOf(question, index).map((other) => overlap(text, other))),
  'options that begin with the same word': (text, index, question) =>
    othersOf(question, index).filter((other) => wordsOf(other)[0] === wordsOf(text)[0]).length,
  'earlier right answers in its position': (_text, index, _question, earlier) =>
    earlier.filter(({ right }) => right === index).length,
};

function shifted(by: number): Rule {
  return (_, index, { options }, earlier) =>
    Number(earlier.length > 0 && index === (earlier.at(-1)!.right + by + options.length) % options.length);
}

function opposite(rule: Rule): Rule {
  return (...given) => -rule(...given);
}

/** The second rule breaks the ties of the first. Ratings are whole numbers far below the factor. */
function orElse(first: Rule, second: Rule): Rule {
  return (...given) => first(...given) * 1e6 + second(...given);
}

const [longest, shortest] = [cues.characters!, opposite(cues.characters!)];

const rules: readonly (readonly [string, Rule])[] = [
  ...Object.entries(cues).flatMap(([name, cue]): [string, Rule][] => [
    [`most: ${name}`, cue],
    [`least: ${name}`, opposite(cue)],
  ]),
  ...[0, 1, 2, 3].map((place): [string, Rule] => [
    `position ${place + 1}`,
    (_, index, { options }) => Number(index === Math.min(place, options.length - 1)),
  ]),
  ['the last but one', (_, index, { options }) => Number(index === options.length - 2)],
  ['the position of the previous answer', shifted(0)],
  ['any position but that of the previous answer', opposite(shifted(0))],
  ['the position after the previous answer', shifted(1)],
  ['the position before the previous answer', shifted(-1)],
  ['the positions in turn', (_, index, { options }, earlier) => Number(index === earlier.length % options.length)],
  ...['"No"', '"Yes"', 'negation'].flatMap((name): [string, Rule][] => [
    [`${name}, or else the shortest`, orElse(cues[name]!, shortest)],
    [`${name}, or else the longest`, orElse(cues[name]!, longest)],
    [`${name}, or else the first`, orElse(cues[name]!, (_, index) => -index)],
    [`${name}, or else the last`, orElse(cues[name]!, (_, index) => index)],
  ]),
];

/** Returns the expected number of right answers for a learner who guesses at random. */
export function chanceOf(questions: readonly Question[]): number {
  return sum(questions.map(({ options }) => 1 / options.length));
}

/** Scores every rule on the questions, which are in the order in which they are asked. The best rule comes first. */
export function scoreBlindRules(questions: readonly Question[]): RuleScore[] {
  if (questions.length === 0) throw new Error('there are no questions to score');
  const chance = chanceOf(questions);
  const scores = rules.map(([name, rule]) => {
    const right = sum(questions.map((question, i) => shareOf(rule, question, questions.slice(0, i))));
    return { rule: name, right, points: (100 * (right - chance)) / questions.length };
  });
  return scores.sort((a, b) => b.points - a.points);
}

function shareOf(rule: Rule, question: Question, earlier: readonly Question[]): number {
  const ratings = question.options.map((text, index) => rule(text, index, question, earlier));
  const best = Math.max(...ratings);
  return ratings[question.right] === best ? 1 / ratings.filter((rating) => rating === best).length : 0;
}

/** Returns the questions of a lesson. Each must mark its answer with `right: true`. */
export function questionsOf(steps: readonly Pick<LessonStep, 'say' | 'hint' | 'explain' | 'answers'>[]): Question[] {
  return steps.flatMap(({ say, hint, answers }, index) => {
    if (answers.length === 0) return [];
    const right = answers.findIndex((answer) => answer.right === true);
    if (right < 0) throw new Error(`step ${index + 1} marks no answer as right`);
    return [{ say, hint, lead: steps[index - 1]?.explain, options: answers.map(({ text }) => text), right }];
  });
}
