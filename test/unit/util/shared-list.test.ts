import { expect, it } from 'vitest';
import { createRandom, nextInteger } from '#util/random.ts';
import { itemAt, itemsOf, ListSummaries, sharedListOf, withInserted, withItem } from '#util/shared-list.ts';

const numbers = (length: number) => Array.from({ length }, (_, at) => at);
const highest = (parts: readonly number[]) => Math.max(...parts);

it.each([0, 48, 1150])('a list that starts with %i items changes and is searched as an array is', (length) => {
  const random = createRandom(length + 1);
  const summaries = new ListSummaries((item: number) => item, highest);
  const first = sharedListOf(numbers(length));
  let [list, array] = [first, numbers(length)];
  for (let turn = 0; turn < 2000; turn++) {
    const [at, item] = [nextInteger(random, 0, array.length), nextInteger(random, 0, 5000)];
    if (at === array.length || turn % 3 > 0)
      [list, array] = [withInserted(list, at, item), array.toSpliced(at, 0, item)];
    else [list, array] = [withItem(list, at, item), array.with(at, item)];
    if (turn % 100 > 0) continue;
    expect([-1, at, array.length].map((one) => itemAt(list, one))).toEqual([undefined, item, undefined]);
    expect([...summaries.find(list, (most) => most > 4900, at)]).toEqual(
      numbers(at)
        .filter((one) => array[one] > 4900)
        .reverse(),
    );
  }
  expect([list.length, itemsOf(list)]).toEqual([array.length, array]);
  expect(itemsOf(first)).toEqual(numbers(length));
});

it('after a change, a search reads only the items near it', () => {
  let reads = 0;
  const summaries = new ListSummaries((item: number) => (reads++, item), highest);
  const list = sharedListOf(numbers(5000));
  expect(summaries.of(list)).toBe(4999);
  reads = 0;
  expect([...summaries.find(withItem(list, 70, 9000), (most) => most > 5000)]).toEqual([70]);
  expect(reads).toBeLessThan(100);
});
