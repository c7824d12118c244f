import { nextFloat, nextInteger, nextItem, type Random } from '#util/random.ts';
import type { Operation } from './operation.ts';

export function randomOperation(random: Random): Operation {
  const key = nextItem(random, ['x', 'y']);
  const value = String(nextInteger(random, 1, 9));
  const transaction = nextInteger(random, 1, 12);
  return nextItem<Operation>(random, [
    { type: 'begin' },
    { type: 'write', transaction, key, value },
    { type: 'commit', transaction },
    { type: 'abort', transaction },
    { type: 'get', key },
    { type: 'put', key, value },
    { type: 'cas', key, expected: nextFloat(random) < 0.3 ? null : String(nextInteger(random, 1, 9)), value },
  ]);
}
