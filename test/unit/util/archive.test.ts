import { expect, it } from 'vitest';
import {
  clearPaged,
  createArchive,
  deletePaged,
  forkPaged,
  getPaged,
  latestPaged,
  PAGE_SIZE,
  pagedEntries,
  setPaged,
} from '#util/paged.ts';
import { createRandom, nextInteger, nextItem } from '#util/random.ts';

it('an archive and its forks and clones behave like independent maps', () => {
  const random = createRandom(1);
  const pairs = [{ paged: createArchive<{ step: number }>(), model: new Map<number, { step: number }>() }];
  for (let step = 1; step <= 6_000; step++) {
    const { paged, model } = nextItem(random, pairs);
    // Two keys a page, so that pages also become empty.
    const key = nextInteger(random, 0, 300) * PAGE_SIZE + nextInteger(random, 0, 1);
    if (step % 1_500 === 0)
      pairs.push({ paged: step % 3_000 === 0 ? structuredClone(paged) : forkPaged(paged), model: new Map(model) });
    else if (step % 4 === 0) expect(getPaged(paged, key)).toEqual(model.get(key));
    else if (step % 4 === 1) {
      deletePaged(paged, key);
      model.delete(key);
    } else {
      setPaged(paged, key, { step });
      model.set(key, { step });
    }
  }
  for (const { paged, model } of pairs) {
    const sorted = [...model].sort(([a], [b]) => a - b);
    expect([...pagedEntries(paged, 1_000)]).toEqual(sorted.filter(([key]) => key >= 1_000));
    expect(latestPaged(paged, 5).reverse()).toEqual(sorted.slice(-5).map(([key]) => key));
    clearPaged(paged);
    expect([...pagedEntries(paged)]).toEqual([]);
  }
});

it('a fork of an archive copies no more as the archive grows', () => {
  const paged = createArchive<number>();
  for (let key = 0; key < 5_000; key++) setPaged(paged, key, key);
  const early = forkPaged(paged).pages.size;
  for (let key = 5_000; key < 50_000; key++) setPaged(paged, key, key);
  expect(forkPaged(paged).pages.size).toBe(early);
  expect(forkPaged(paged).archived).toBe(paged.archived);
  for (let key = 0; key < 50_000; key += PAGE_SIZE) expect(getPaged(paged, key)).toBe(key);
  expect(paged.pages.size).toBeLessThanOrEqual(2 * early);
});
