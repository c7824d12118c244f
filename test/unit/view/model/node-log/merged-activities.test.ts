import { expect, it } from 'vitest';
import { MergedActivities } from '#view/model/node-log/merged-activities.ts';

const retry = { key: 'retry', words: ['gets no answer'], tries: 'again' };
const answer = { key: 'answer', words: ['is answered'], endsTries: true };

it.each([
  [true, [retry, retry, retry], '(3 tries)'],
  [false, [retry, retry, retry], '(3 or more tries)'],
  [false, [retry, answer, retry, retry], '(2 tries)'],
])('tries are counted exactly only if their beginning is at hand: %s, case %#', (isWhole, activities, text) => {
  const merged = new MergedActivities(false, isWhole);
  activities.forEach((activity, seq) => merged.take({ node: 16, seq, at: seq, end: seq + 1 }, activity, 0));
  expect(merged.lines.at(-1).tell().words.at(-1)).toBe(text);
});

it.each([
  [700_000, ['vote']],
  [3_000_000, ['vote', '(the last after 3 s)']],
])('a shared line tells a step that comes long after its first: %i µs', (late, words) => {
  const merged = new MergedActivities(false);
  const vote = { key: 'vote', words: ['vote'] };
  [0, late].forEach((at, seq) => merged.take({ node: seq + 1, seq, at, end: seq + 1 }, vote, 0));
  expect(merged.lines.map((line) => line.tell().words)).toEqual([words]);
});
