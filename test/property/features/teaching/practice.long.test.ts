/** What shows only in large practice sets, or in many. */
import { expect, it } from 'vitest';
import { finish } from '#cluster/inline/replay.ts';
import { misconceptionsOf, practiceKits } from '#protocols/practice.ts';
import { lessonFileOf } from '#features/teaching/practice/lesson-file.ts';
import { sampleSet, QUESTIONS_MAX } from '#features/teaching/practice/set.ts';
import { POINTS_MAX } from '#test/support/teaching/blind-rules.ts';
import { practiceLeads, writtenQuestions } from '#test/support/teaching/practice.ts';
import { beliefScores } from '#test/support/teaching/students.ts';

const protocols = Object.keys(practiceKits);
const seeds = (count: number) => Array.from({ length: count }, (_, i) => i + 1);

it.each(protocols)('the largest %s sets have no two questions that differ only in names', (protocol) => {
  for (const seed of seeds(5)) {
    const { questions } = finish(sampleSet({ protocol, seed, questions: QUESTIONS_MAX }));
    expect(new Set(questions.map(({ key }) => key)).size).toBe(QUESTIONS_MAX);
  }
});

it.each(protocols)('no blind rule beats chance by 10 points in %s, nor by 15 on one kind of question', (protocol) => {
  const sets = seeds(80).map((seed) => lessonFileOf(finish(sampleSet({ protocol, seed, questions: 10 }))));
  const limitOf = (rule: string) => (rule.endsWith('(all)') ? POINTS_MAX : 1.5 * POINTS_MAX);
  expect(practiceLeads(sets.map(writtenQuestions)).filter(({ rule, points }) => points > limitOf(rule))).toEqual([]);
});

it.each(protocols)('in 100 %s questions, neither following nor avoiding a misconception pays', (protocol) => {
  for (const questions of [10, 25]) {
    const sets = seeds(100 / questions).map((seed) =>
      lessonFileOf(finish(sampleSet({ protocol, seed: 100 + seed, questions }))),
    );
    const scores = beliefScores(sets.flatMap(writtenQuestions));
    expect(scores.filter(({ kind, follows, avoids }) => follows > (kind === 'arise' ? 60 : 50) || avoids > 15)).toEqual(
      [],
    );
  }
});

it.each(protocols)('a %s set can focus on each misconception', (protocol) => {
  for (const focus of misconceptionsOf(protocol)) {
    const questions = writtenQuestions(lessonFileOf(finish(sampleSet({ protocol, seed: 1, questions: 10, focus }))));
    const caught = questions.filter(
      ({ answers, misconceptions }) => answers[misconceptions[focus]! - 1]?.why !== undefined,
    );
    expect(caught.length, focus).toBeGreaterThanOrEqual(4);
  }
});
