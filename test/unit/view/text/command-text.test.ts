import { expect, test } from 'vitest';
import { LEADER } from '#cluster/commands/leader.ts';
import { commandText } from '#view/text/command-text.ts';

test('commandText writes the leader placeholder as "the leader"', () => {
  expect(commandText({ type: 'restart', node: LEADER, disk: 'kept' } as never)).toBe('restart of the leader');
  expect(
    commandText({
      type: 'partition',
      groups: [
        [LEADER, 16],
        [2, 3],
      ],
    }),
  ).toBe('partition the leader and c1 | n2 and n3');
});
