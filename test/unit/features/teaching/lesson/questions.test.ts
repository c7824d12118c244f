import { describe, expect, it } from 'vitest';
import { lessonTexts } from '#protocols/lessons.ts';
import { parseScenario } from '#scenario/parse.ts';
import { POINTS_MAX, questionsOf, scoreBlindRules, type Question } from '#test/support/teaching/blind-rules.ts';
import { stepsOf } from './learner.ts';
import { SLOW } from '#test/support/tiers.ts';

/** How many times longer or shorter than all the wrong options the right one may be. */
const LENGTH_RATIO_MAX = 1.5;

describe('the questions of the course', () => {
  const lessons = Object.entries(lessonTexts).map(([name, text]) => parseScenario(text, name).lesson!);
  const questions = lessons.flatMap((steps) => questionsOf(steps));

  it('no blind rule beats chance by more than 10 points', SLOW, () => {
    expect(scoreBlindRules(questions).filter(({ points }) => points > POINTS_MAX)).toEqual([]);
  });

  it('every wrong option says why it is wrong', () => {
    const answers = lessons.flat().flatMap((step) => step.answers);
    expect(answers.filter(({ right, why }) => !right && !why).map(({ text }) => text)).toEqual([]);
  });

  it('no right option stands out by its length', () => {
    const conspicuous = questions.filter(({ options, right }) => {
      const ratios = options.filter((_, i) => i !== right).map(({ length }) => options[right]!.length / length);
      return Math.min(...ratios) > LENGTH_RATIO_MAX || Math.max(...ratios) < 1 / LENGTH_RATIO_MAX;
    });
    expect(conspicuous.map(({ say }) => say)).toEqual([]);
  });

  it('in lesson 6, c2 gets ID 7 if the new leader hears of the open slot, as the explanation says', () => {
    const election = '    do:\n      - { type: fire, node: n2, timer: election }\n';
    const withFormerLeader = '    commands: [{ type: partition, groups: [[n1, n2, c1, c2], [n3]] }]\n';
    const [before] = lessonTexts['lesson-6']!.split(election);
    const steps = stepsOf(`${before}${withFormerLeader}${election}    for: 4 s
    expect: [1 promise from n1 to n2, slot 6 chosen in ballot 2.2]
  - say: Which ID does c2 get?
    commands: [{ type: request, node: c2, request: { type: operate, operation: begin, server: n2 } }]
    answers: [{ text: ID 6, expect: 'c2 answered #6' }, { text: ID 7, expect: 'c2 answered #7' }]
    until: c2 answered
`);
    expect(steps.at(-1)!.right).toBe(1);
  });
});

describe('blind rules', () => {
  const ask = (options: string[], right: number): Question => ({ say: 'Is red chosen?', options, right });
  const pointsOf = (rule: string, questions: Question[]) =>
    scoreBlindRules(questions).find((score) => score.rule === rule)!.points;

  it('a rule that always finds the answer leads by all that chance leaves', () => {
    const questions = [ask(['Yes', 'No, it is not'], 1), ask(['Red', 'Blue, as before'], 0)];
    expect(pointsOf('"No", or else the shortest', questions)).toBe(50);
    expect(pointsOf('"Yes", or else the longest', questions)).toBe(-50);
    expect(pointsOf('position 1', questions)).toBe(0);
  });

  it('a rule that cannot tell the options apart scores as chance does', () => {
    expect(pointsOf('most: characters', [ask(['Teal', 'Blue', 'Pink', 'Gold'], 2)])).toBe(0);
  });
});
