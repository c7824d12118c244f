/** Practice sets of many seeds: their answers are right, and their ways play. */
import { describe, expect, it } from 'vitest';
import { finish } from '#cluster/inline/replay.ts';
import { lessonTexts } from '#protocols/lessons.ts';
import { practiceKits } from '#protocols/practice.ts';
import { parseScenario } from '#scenario/parse.ts';
import { preparePractice } from '#features/teaching/practice/prepare.ts';
import { breadth } from '#test/support/breadth.ts';
import { kindOf, solve, writtenQuestions, type WrittenQuestion } from '#test/support/teaching/practice.ts';
import { beliefScores } from '#test/support/teaching/students.ts';
import { SLOW } from '#test/support/tiers.ts';

const protocols = Object.keys(practiceKits);
const seeds = (count: number) => Array.from({ length: count }, (_, i) => i + 1);

/** Checks what the comments on a Raft question say about its logs. */
function expectFittingComments({ answers, explain, start }: WrittenQuestion): void {
  const logOf = (name: string) => start.given[name]!.log as number[];
  for (const [, newer, length, older] of JSON.stringify(answers).matchAll(
    /log of (n\d) was (shorter than|as long as) that of (n\d)/g,
  )) {
    expect(Math.sign(logOf(newer!).length - logOf(older!).length)).toBe(length === 'as long as' ? 0 : -1);
    expect(logOf(newer!).at(-1)).toBeGreaterThan(logOf(older!).at(-1)!);
  }
  for (const [, index, term] of explain.matchAll(/entry (\d) was safe.*a majority held it.*later than (\d)/g)) {
    const logs = Object.keys(start.given).map(logOf);
    const without = logs.filter((log) => log[Number(index) - 1] !== Number(term));
    expect(2 * without.length).toBeLessThan(logs.length);
    expect(Math.max(0, ...without.flat())).toBeLessThanOrEqual(Number(term));
  }
}

it('every misconception names a step of the course', () => {
  for (const { lesson, step } of Object.values(practiceKits).flatMap((kit) => Object.values(kit.misconceptions)))
    expect(lessonTexts[lesson]!.match(/^ {2}- say:/gm)!.length).toBeGreaterThanOrEqual(step);
});

it('brute force agrees with the marked answers of a short set', () => {
  const questions = writtenQuestions(finish(preparePractice({ protocol: 'raft', seed: 1, questions: 3 })).text);
  expect(questions).toHaveLength(3);
  for (const question of questions)
    expect(question.answers.filter(({ right }) => right).map(({ text }) => text)).toEqual([solve(question)]);
});

describe.each(protocols)('practice for %s', (protocol) => {
  it.each(seeds(breadth(1, 30)))(
    'seed %i: brute force and the cluster agree with every marked answer',
    SLOW,
    (seed) => {
      const { text, steps } = finish(preparePractice({ protocol, seed, questions: 10 }));
      const questions = writtenQuestions(text);
      expect(parseScenario(text, 'set.yaml').remarks).toEqual([]);
      expect(questions).toHaveLength(10);
      expect(new Set(questions.map(kindOf)).size).toBe(protocol === 'multipaxos' ? 2 : 3);
      expect(new Set(questions.map(({ start }) => JSON.stringify(start.given))).size).toBe(10);
      const scores = beliefScores(questions).map(({ follows }) => follows);
      expect(scores.reduce((sum, score) => sum + score) / scores.length).toBeLessThan(50);
      questions.forEach((question, i) => {
        const { answers } = question;
        expect(answers.filter(({ right }) => right).map((one) => one.text)).toEqual([solve(question)]);
        expect(answers[steps[i]!.right!]!.right).toBe(true);
        expect(answers.filter(({ why }) => why !== undefined)).toHaveLength(answers.length - 1);
        expect(new Set(answers.map((one) => one.text)).size).toBeGreaterThanOrEqual(
          Math.max(kindOf(question) === 'arise' ? 2 : 3, answers.length),
        );
        expect(JSON.stringify(question)).not.toMatch(/undefined|null|NaN|  /);
        // The explanation can stand beside the state after the way, and below the comment on the learner's answer.
        expect(question.explain).toMatch(/in the question’s state/i);
        for (const { why = '' } of answers)
          expect(why.split('. ').filter((one) => one !== '' && question.explain.includes(one.slice(1)))).toEqual([]);
        expect(steps[i]!.warnings).toEqual([]);
        expect(steps[i]!.history.length > 0).toBe(answers[steps[i]!.right!]!.text === 'Yes');
        expectFittingComments(question);
        const slot = /in slot (\d+)/.exec(question.say)?.[1];
        if (slot !== undefined) expect(steps[i]!.focus).toEqual({ slot: Number(slot), isAfterAnswer: false });
        if (kindOf(question) === 'safe') expect(steps[i]!.focus?.isAfterAnswer).toBe(true);
      });
    },
  );
});
