import { expect, it } from 'vitest';
import { phrase, say } from '#protocols/kit/face/claim.ts';

it('a sentence carries the claim of each of its phrases', () => {
  const isOpen = phrase('undecided', ({ slot }) => `slot ${slot} is open`);
  expect(say`${isOpen({ slot: 1 })}, ${'and'} ${isOpen({ slot: 2 })}`).toEqual({
    text: 'slot 1 is open, and slot 2 is open',
    claims: [1, 2].map((slot) => ({ type: 'undecided', slot })),
  });
});
