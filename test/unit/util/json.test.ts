import { expect, test } from 'vitest';
import { sameJson } from '#util/json.ts';

test.each<[unknown, unknown, boolean]>([
  [{ a: 1, b: [2, null] }, { b: [2, null], a: 1 }, true],
  [{ a: 1 }, { a: 1, b: 2 }, false],
  [{ a: 1 }, { b: 1 }, false],
  [[], {}, false],
  [null, {}, false],
  ['1', 1, false],
])('sameJson(%j, %j) is %j', (a, b, same) => expect([sameJson(a, b), sameJson(b, a)]).toEqual([same, same]));
