import { expect, it } from 'vitest';
import { compact, expand } from '#util/compact.ts';
import { createRandom, nextInteger, nextItem } from '#util/random.ts';

const LEAVES = [
  undefined,
  null,
  true,
  false,
  '',
  'red',
  '\ud800',
  0,
  -1,
  7,
  0.5,
  NaN,
  Infinity,
  2 ** 49,
  -(2 ** 49),
  2 ** 53,
];

function sample(random: ReturnType<typeof createRandom>, depth: number): unknown {
  const kind = depth === 0 ? 0 : nextInteger(random, 0, 2);
  if (kind === 0) return LEAVES[nextInteger(random, 0, LEAVES.length - 1)];
  const items = Array.from({ length: nextInteger(random, 0, 4) }, () => sample(random, depth - 1));
  return kind === 1 ? items : Object.fromEntries(items.map((item) => [nextItem(random, ['a', 'b', 'c']), item]));
}

it('records of any shape come back equal, also from a clone', () => {
  const random = createRandom(1);
  for (let round = 0; round < 100; round++) {
    const records = Array.from({ length: 20 }, () => sample(random, 3));
    expect(expand(structuredClone(compact(records)))).toStrictEqual(records);
  }
});

it('similar records take a byte per field', () => {
  const records = Array.from({ length: 64 }, (_, i) => ({ seq: 1e9 + 20 * i, rank: { round: 4, node: 1 } }));
  expect(compact(records).bytes.length).toBeLessThan(64 * 5 + 32);
});

it('an expanded record does not have its original owner', () => {
  const owner = {};
  const [copy] = expand(compact([{ owner }])) as { owner: object }[];
  expect(copy!.owner).not.toBe(owner);
});
