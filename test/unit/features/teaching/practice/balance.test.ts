import { expect, it } from 'vitest';
import type { PracticeQuestion } from '#protocols/kit/practice.ts';
import { OfferBalance, offersOf, PlaceBalance } from '#features/teaching/practice/balance.ts';
import { createRandom } from '#util/random.ts';

const option = (size: number) => ({ text: 'x '.repeat(size), size, form: String(size), expect: [], why: '' });

/** A question with options of the sizes 1 to 4. */
function offerWith(right: number) {
  const wrong = [1, 2, 3, 4].filter((size) => size !== right).map(option);
  const question = { right: option(right), wrong, needsAllOptions: true } as unknown as PracticeQuestion;
  return offersOf(question)[0]!;
}

it('every length is right equally often, although one is more common and cheaper', () => {
  const candidates = [4, 4, 4, 4, 4, 1, 2, 3].map((right) => ({
    right,
    offer: offerWith(right),
    cost: -Number(right === 4),
  }));
  const [balance, random] = [new OfferBalance(), createRandom(1)];
  const picked = Array.from({ length: 40 }, () => {
    const { offer, right } = balance.pick(candidates, random);
    balance.add(offer);
    return right;
  });
  for (const size of [1, 2, 3, 4]) expect(Math.abs(picked.filter((one) => one === size).length - 10)).toBeLessThan(2);
});

it('no place holds more than four of ten right answers, and sets differ in their order', () => {
  const offer = offerWith(1);
  const sets = Array.from({ length: 200 }, (_, seed) => {
    const [places, random] = [new PlaceBalance(), createRandom(seed)];
    return Array.from({ length: 10 }, () => places.arrange(offer, random).indexOf(offer.question.right));
  });
  const most = sets.flatMap((set) => [0, 1, 2, 3].map((place) => set.filter((one) => one === place).length));
  expect(Math.max(...most)).toBe(4);
  expect(new Set(sets.map(String)).size).toBeGreaterThan(190);
});
