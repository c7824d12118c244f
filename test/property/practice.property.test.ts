/** Practice sets of many seeds: their answers are right, their ways play, and no blind rule finds the answers. */
import { describe, expect, it } from 'vitest';
import { finish } from '../../src/host/replay.ts';
import { practiceKits } from '../../src/protocols/practice.ts';
import { parseScenario } from '../../src/scenario/parse.ts';
import { lessonFileOf } from '../../src/teaching/practice/lesson-file.ts';
import { preparePractice } from '../../src/teaching/practice/prepare.ts';
import { drawSet, QUESTIONS_MAX } from '../../src/teaching/practice/set.ts';
import { breadth, LONG } from '../support/breadth.ts';
import { kindOf, practiceLeads, solve, writtenQuestions } from '../support/practice.ts';
import { POINTS_MAX } from '../support/blind-rules.ts';

const protocols = Object.keys(practiceKits);
const seeds = (count: number) => Array.from({ length: count }, (_, i) => i + 1);

describe.each(protocols)('practice for %s', (protocol) => {
  it.each(seeds(breadth(1, 30)))('seed %i: brute force and the cluster agree with every marked answer', (seed) => {
    const { text, steps } = finish(preparePractice({ protocol, seed, questions: 10 }));
    const questions = writtenQuestions(text);
    expect(parseScenario(text, 'set.yaml').remarks).toEqual([]);
    expect(questions).toHaveLength(10);
    expect(new Set(questions.map(kindOf)).size).toBe(2);
    expect(new Set(questions.map(({ start }) => JSON.stringify(start.given))).size).toBe(10);
    questions.forEach((question, i) => {
      const { answers } = question;
      expect(answers.filter(({ right }) => right).map((one) => one.text)).toEqual([solve(question)]);
      expect(answers[steps[i]!.right!]!.right).toBe(true);
      expect(answers.filter(({ why }) => why !== undefined)).toHaveLength(answers.length - 1);
      expect(new Set(answers.map((one) => one.text)).size).toBeGreaterThanOrEqual(Math.max(3, answers.length));
      expect(JSON.stringify(question)).not.toMatch(/undefined|null|NaN|  /);
    });
  });
});

if (LONG) {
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
}
