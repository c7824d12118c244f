/** The check also compares applied entries that are uncommitted, because a wrong commit produces such entries. */
import { expect, test } from 'vitest';
import { ENGINE_VERSION } from '#protocols/kit/engine.ts';
import { raftInvariants } from '#protocols/raft/checks/invariants.ts';
import { raft } from '#protocols/raft/machine/raft.ts';

test('two servers that apply different entries at one index violate StateMachineSafety', () => {
  const nodes = [1, 2, 3];
  const facts = raftInvariants.create(nodes, raft.config({}, nodes), ENGINE_VERSION);
  const apply = (node: number, seq: number, value: string) =>
    raftInvariants.observe(facts, {
      seq,
      node,
      effect: { type: 'chosen', slot: 1, value, rank: { round: 1, node }, quorum: [] },
    });
  expect(apply(1, 5, 'a')?.check).toBe('CommittedByMajority');
  expect(apply(2, 6, 'a')?.check).toBe('CommittedByMajority');
  expect(apply(3, 9, 'b')).toMatchObject({
    check: 'StateMachineSafety',
    text: 'n3 applied "b" at index 1, where n1 applied "a"',
    events: [5, 9],
  });
});
