/** What shows only in large practice sets, or in many. */
import { expect, it } from 'vitest';
import { finish } from '../../src/host/replay.ts';
import { practiceKits } from '../../src/protocols/practice.ts';
import { lessonFileOf } from '../../src/teaching/practice/lesson-file.ts';
import { drawSet, QUESTIONS_MAX } from '../../src/teaching/practice/set.ts';
import { POINTS_MAX } from '../support/blind-rules.ts';
import { practiceLeads, writtenQuestions } from '../support/practice.ts';

const protocols = Object.keys(practiceKits);
const seeds = (count: number) => Array.from({ length: count }, (_, i) => i + 1);

it.each(protocols)('the largest %s sets have no two questions that differ only in names', (protocol) => {
  for (const seed of seeds(5)) {
    const { questions } = finish(drawSet({ protocol, seed, questions: QUESTIONS_MAX }));
    expect(new Set(questions.map(({ key }) => key)).size).toBe(QUESTIONS_MAX);
  }
});

it.each(protocols)('no blind rule beats chance by 10 points in %s, nor by 15 on one kind of question', (protocol) => {
  const sets = seeds(80).map((seed) => lessonFileOf(finish(drawSet({ protocol, seed, questions: 10 }))));
  const limitOf = (rule: string) => (rule.endsWith('(all)') ? POINTS_MAX : 1.5 * POINTS_MAX);
  expect(practiceLeads(sets.map(writtenQuestions)).filter(({ rule, points }) => points > limitOf(rule))).toEqual([]);
});
