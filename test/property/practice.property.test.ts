/** Practice sets of many seeds: their answers are right, and their ways play. */
import { describe, expect, it } from 'vitest';
import { finish } from '../../src/host/replay.ts';
import { practiceKits } from '../../src/protocols/practice.ts';
import { parseScenario } from '../../src/scenario/parse.ts';
import { preparePractice } from '../../src/teaching/practice/prepare.ts';
import { breadth } from '../support/breadth.ts';
import { kindOf, solve, writtenQuestions } from '../support/practice.ts';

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
      // The explanation stands beside the state after the way, and below the comment on the learner's answer.
      expect(question.explain).toMatch(/in the question’s state/i);
      for (const { why = '' } of answers)
        expect(why.split('. ').filter((one) => one !== '' && question.explain.includes(one.slice(1)))).toEqual([]);
      const slot = /in slot (\d+)/.exec(question.say)?.[1];
      if (slot !== undefined) expect(steps[i]!.focus).toEqual({ slot: Number(slot), isAfterAnswer: false });
      if (kindOf(question) === 'safe') expect(steps[i]!.focus?.isAfterAnswer).toBe(true);
    });
  });
});
