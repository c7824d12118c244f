import { expect, it } from 'vitest';
import { MergedDeeds } from '#view/model/node-log/merged-deeds.ts';

const retry = { key: 'retry', words: ['gets no answer'], tries: 'again' };
const answer = { key: 'answer', words: ['is answered'], endsTries: true };

it.each([
  [true, [retry, retry, retry], '(3 tries)'],
  [false, [retry, retry, retry], '(3 or more tries)'],
  [false, [retry, answer, retry, retry], '(2 tries)'],
])('tries are counted exactly only if their beginning is at hand: %s, case %#', (isWhole, deeds, text) => {
  const merged = new MergedDeeds(false, isWhole);
  deeds.forEach((deed, seq) => merged.take({ node: 16, seq, at: seq, end: seq + 1 }, deed, 0));
  expect(merged.lines.at(-1).tell().words.at(-1)).toBe(text);
});
