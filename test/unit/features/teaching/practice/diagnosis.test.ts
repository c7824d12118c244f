import { expect, it } from 'vitest';
import { diagnose } from '#features/teaching/practice/diagnosis.ts';

/** The first answer is always right. Two misconceptions have other answers to the first four questions. */
const steps = Array.from({ length: 8 }, (_, at) => ({
  answers: ['a', 'b', 'c', 'd'],
  right: 0,
  misconceptions: at < 4 ? { 'majority-is-safe': 2, 'last-term-only': 3 } : {},
}));
const diagnosed = (picks: string) =>
  diagnose(
    'raft',
    steps,
    picks.split('').map((pick) => (pick === '-' ? null : Number(pick))),
  );

it.each([
  ['11110000', 'majority-is-safe'],
  ['22020000', 'last-term-only'],
  ['00000000', undefined],
  ['1---0000', undefined],
  ['11000000', undefined],
  ['12330000', undefined],
  ['11132123', undefined],
])('the answers %s are explained by %s', (picks, name) => expect(diagnosed(picks).misconception?.name).toBe(name));

it('a question that was shown without an answer is neither right nor wrong', () => {
  expect(diagnosed('11-10003')).toMatchObject({
    questions: 8,
    right: 3,
    wrong: 4,
    misconception: { explains: [1, 2, 4], lesson: 'lesson-8', step: 7 },
  });
});

it('a misconception is named although the student gets one kind of question right without it', () => {
  const asked = (options: number, majority: number, others: object) => ({
    answers: Array.from({ length: options }),
    right: 0,
    misconceptions: { 'majority-is-safe': majority, ...others },
  });
  const safe = [2, 2, 0].map((answer) => asked(4, answer || 1, { 'earlier-terms-are-safe': answer }));
  const arise = [2, 2, 1].map((answer) => asked(2, answer, { 'any-logs-arise': 1 }));
  const electable = [2, 2, 2, 1].map((answer) => asked(4, answer, { 'anybody-wins': 3 }));
  const { misconception } = diagnose('raft', [...safe, ...arise, ...electable], [1, 1, 0, 1, 0, 0, 0, 0, 0, 0]);
  expect(misconception).toMatchObject({ name: 'majority-is-safe', explains: [1, 2, 4] });
});
