import { expect, test } from 'vitest';
import { rerunTitle } from '#features/programs/desktop/rerun.ts';

test('the rerun of a finding does not claim its violation, and other titles stay', () => {
  for (const title of ['Agreement violated, seed 1', 'Agreement violated: Your program, seed 1'])
    expect(rerunTitle(title)).toBe('Retry of the Agreement finding');
  expect(rerunTitle('Lease violated, my notes')).toBe('Lease violated, my notes');
});
