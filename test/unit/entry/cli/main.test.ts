import { expect, test } from 'vitest';
import { givesVerdict } from '#entry/cli/main.ts';

test('a command owes its verdict in any spelling that runs it', () => {
  expect([['fuzz'], ['FUZZ'], ['library'], []].map(givesVerdict)).toEqual([true, true, false, false]);
});
