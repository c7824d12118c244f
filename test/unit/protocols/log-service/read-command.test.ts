import { expect, it } from 'vitest';
import { faceOf } from '#protocols/kits.ts';
import { textOf, type LogCommand } from '#protocols/log-service/command.ts';
import type { Operation } from '#protocols/log-service/operation.ts';
import { readCommand } from '#protocols/log-service/read-command.ts';
import { bareCommand, briefCommand, commandClause } from '#view/model/words.ts';

const commandOf = (operation: Operation): LogCommand => ({
  type: 'operation',
  client: 17,
  session: 1003,
  sequence: 4,
  operation,
});
const [n1, n2] = [
  { node: 1, diskId: 1 },
  { node: 2, diskId: 3 },
];

it.each(['3', 'nothing', 'begin', 'a = b in #7', 'x: 1 → 2', 'members n1 and n2', '"\\\n', 'größe'])(
  'an operation is read back from its stored text, whatever its operands say: %s',
  (value) => {
    const key = value.replace(/\s/g, '');
    const commands = [
      commandOf({ type: 'get', key }),
      commandOf({ type: 'put', key, value }),
      commandOf({ type: 'write', key, value, transaction: 2 }),
      commandOf({ type: 'cas', key, value, expected: value }),
      commandOf({ type: 'cas', key, value, expected: null }),
    ];
    expect(commands.map((command) => readCommand(textOf(command)))).toEqual(commands);
  },
);

it.each<LogCommand>([
  commandOf({ type: 'begin' }),
  commandOf({ type: 'commit', transaction: 2 }),
  commandOf({ type: 'abort', transaction: 2 }),
  { type: 'no-op' },
  { type: 'no-op', name: 'B' },
  { type: 'members', members: [n1, n2] },
  { type: 'members', members: [n1], old: [n1, n2] },
])('a command without operands is read back: %j', (command) => {
  expect(readCommand(textOf(command))).toEqual(command);
});

it('the short forms of a command leave its value as it was written', () => {
  const [raft, swap] = [
    faceOf({ name: 'raft' }),
    textOf(commandOf({ type: 'cas', key: 'x', expected: null, value: 'a = b' })),
  ];
  expect(briefCommand(raft, swap)).toBe('x: nothing → "a = b"');
  expect(commandClause(raft, swap)).toBe('c2 tries to swap x: nothing → "a = b"');
});

it.each(['c1.1#1 put x = 1', 'put x = 1', 'begin', 'members n1 and n2'])(
  'a proposed value is no command: %s',
  (value) => {
    const paxos = faceOf({ name: 'paxos' });
    expect([briefCommand(paxos, value), bareCommand(paxos, value), commandClause(paxos, value)]).toEqual([
      value,
      value,
      null,
    ]);
  },
);
