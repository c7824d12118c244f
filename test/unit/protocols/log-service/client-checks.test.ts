import { expect, it } from 'vitest';
import {
  checkSnapshot,
  createClientFacts,
  forkClientFacts,
  onInvoke,
  onReturn,
  wasRequested,
} from '#protocols/log-service/client/checks.ts';
import { NODES_MAX } from '#protocols/kit/actors.ts';

const client = NODES_MAX + 1;
const put = (value: number) => ({ type: 'put', key: 'x', value: String(value) }) as const;
const commandOf = (session: number, sequence: number, value: number) =>
  ({ type: 'operation', client, session, sequence, operation: put(value) }) as const;

it('an operation is told from an invented one, however many followed it in its session', () => {
  const facts = createClientFacts(false);
  for (let sequence = 1; sequence <= 3_000; sequence++)
    for (const session of [0, 1])
      onInvoke(facts, sequence, client, {
        type: 'invoke',
        session,
        sequence,
        operation: JSON.stringify(put(sequence + session)),
      });
  const fork = forkClientFacts(facts);
  const commands = [commandOf(0, 1, 1), commandOf(1, 2_992, 2_993), commandOf(0, 1, 2), commandOf(0, 0, 0)];
  expect(commands.map((command) => wasRequested(fork, command))).toEqual([true, true, false, false]);
});

it('sessions and transaction IDs are remembered beyond 20,000', () => {
  const facts = createClientFacts(false);
  const begin = (session: number, transaction: number) => {
    onInvoke(facts, session, client, { type: 'invoke', session, sequence: 1, operation: '{"type":"begin"}' });
    const result = JSON.stringify({ type: 'begun', transaction });
    return onReturn(facts, session, client, { type: 'return', session, sequence: 1, result });
  };
  for (let id = 1; id <= 20_100; id++) begin(id, id);
  expect(begin(30_000, 1)?.check).toBe('IdsUnique');
  expect(wasRequested(facts, commandOf(1, 1, 1))).toBe(false);
  const again = onReturn(facts, 0, client, { type: 'return', session: 1, sequence: 1, result: '{"type":"done"}' });
  expect(again?.check).toBe('OnceInEffect');
});

it('a snapshot is compared with the first of its slot, however many came between', () => {
  const facts = createClientFacts(false);
  for (let upTo = 1; upTo <= 50; upTo++) checkSnapshot(facts, upTo, 1, { upTo, database: { x: upTo } });
  expect(checkSnapshot(facts, 60, 2, { upTo: 3, database: { x: 3 } })).toBeNull();
  expect(checkSnapshot(facts, 61, 3, { upTo: 3, database: { x: 4 } })).toMatchObject({
    check: 'SameState',
    slot: 3,
    events: [3, 61],
  });
});
