import { expect, it } from 'vitest';
import { partitionTitle } from '#renderer/panels/story/partitions.ts';

const groupsOf = (text: string) => text.split(' ').map((group) => group.split('').map(Number));

it.each([
  [null, '123 45', 'n4 and n5 are cut off'],
  ['12 345', '12 35 4', 'n4 is cut off'],
  ['12345', '123 45', 'n4 and n5 are cut off'],
  ['12 345', '1234 5', 'n5 is cut off'],
  ['1345 2', '12 345', 'n1 joins n2'],
  ['12 356 4', '12 3456', 'n4 joins n3, n5 and n6'],
  ['123 45 6', '12345 6', 'n4 and n5 join n1, n2 and n3'],
  ['123 45', '124 35', 'n3 and n5 are cut off'],
  ['123 45', '123 45', 'n4 and n5 are cut off'],
  ['123 45', '12345', 'All islands are joined'],
])('a partition change from %s to %s names the nodes that moved', (before, now, title) => {
  expect(partitionTitle(before === null ? null : groupsOf(before), groupsOf(now))).toBe(title);
});

it('clients do not make a minority the main island', () => {
  const now = [
    [1, 2, 16],
    [3, 4, 5],
  ];
  for (const before of [null, [[1, 2, 3, 4, 5, 16]]])
    expect(partitionTitle(before, now)).toBe('n1, n2 and c1 are cut off');
});
