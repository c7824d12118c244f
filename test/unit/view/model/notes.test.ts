import { expect, it } from 'vitest';
import { noteReached } from '#view/model/notes.ts';

const first = { at: 10, seq: 0, text: 'first' };
const last = { at: 20, seq: 0, text: 'last' };
const question = { at: 15, seq: 0, text: 'Who wins?', answers: ['red', 'blue'] };

it('playback shows the last note that it passed, but stops at a question', () => {
  expect(noteReached([first, last], 0, 30)).toBe(last);
  expect(noteReached([first, last], 0, 10)).toBe(first);
  expect(noteReached([first, last], 10, 19)).toBeNull();
  expect(noteReached([first, question, last], 0, 30)).toBe(question);
});
