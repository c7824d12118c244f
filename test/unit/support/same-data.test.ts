/** Every `toEqual` trusts `isSameData`, so it must never take different values for the same. */
import { isDeepStrictEqual } from 'node:util';
import { expect, test } from 'vitest';
import { isSameData } from '../../support/same-data.ts';

const plain = () => [
  ...[0, -0, NaN, '0', null, undefined, [], [undefined], new Array(1), [0], [[0]], Object.assign([0], { a: 1 })],
  ...[{}, { 0: 0 }, { a: undefined }, { b: undefined }, { a: { b: 1 } }, { a: { b: 2 } }],
  ...[new Map(), new Map([[1, 1]]), new Map([[1, 2]]), new Map([[2, 1]]), new Set(), new Set([1]), new Set([2])],
  ...[new Uint8Array(), Uint8Array.of(0), Uint8Array.of(1)],
];

test('plain data is the same exactly if it is strictly equal', () => {
  const verdicts = (compare: (a: unknown, b: unknown) => boolean) =>
    plain()
      .map((a) => plain().map((b) => Number(compare(a, b))))
      .join('\n');
  expect(verdicts(isSameData)).toBe(verdicts(isDeepStrictEqual));
});

test.each([
  ['a date', () => new Date(0)],
  ['an error', () => new Error('a')],
  ['an iterator', () => [1].values()],
  ['a symbol key', () => ({ [Symbol.for('a')]: 1 })],
  ['a cycle', (list: unknown[] = []) => (list.push(list), list)],
])('%s is left to vitest', (_name, make) => expect(isSameData([make()], [make()])).toBe(false));
