import { describe, expect, it } from 'vitest';
import { createHeader } from '#cluster/setup/run.ts';
import { createWorld, type Term, type World } from '#cluster/world/world.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { leadingOf } from '#view/model/leader.ts';
import { serverRows } from '#view/model/server-rows.ts';
import { tablesOf } from '#renderer/panels/database/tables.ts';

const term = (node: NodeId, round: number, until: number | null = null): Term => ({
  node,
  rank: { round, node },
  from: 0,
  seq: 0,
  until,
});

function worldWith(...terms: Term[]): World {
  const world = createWorld(createHeader(protocolNamed('multipaxos'), { nodes: 3, clients: 1, seed: 1 }));
  for (const node of world.nodes.values()) node.up = true;
  world.terms = terms;
  return world;
}

describe('the leader', () => {
  it('every panel shows the same leader, even if a lower ballot was elected later', () => {
    const world = worldWith(term(2, 5), term(1, 4));
    expect([1, 2, 3].map((node) => leadingOf(world, node))).toEqual(['deposed', 'leader', null]);
    expect(serverRows(world).map(({ leading }) => leading)).toEqual(['deposed', 'leader', null]);
    expect(tablesOf(world).servers.map(({ leads, deposed }) => [leads, deposed])).toEqual([
      [false, true],
      [true, false],
      [false, false],
    ]);
  });

  it('the leader can have a lower ballot than a former leader, since disks can be erased', () => {
    expect(leadingOf(worldWith(term(2, 5, 9), { ...term(1, 1), from: 10 }), 1)).toBe('leader');
  });

  it('of two leaders in one Raft term neither is deposed, unlike those of one Paxos round', () => {
    const world = worldWith(term(3, 2), term(1, 2));
    expect([1, 3].map((node) => leadingOf(world, node))).toEqual(['deposed', 'leader']);
    expect([1, 3].map((node) => leadingOf({ ...world, protocol: 'raft' }, node))).toEqual(['leader', 'leader']);
  });

  it('a crashed node or one whose term has ended is never shown as leader', () => {
    const world = worldWith(term(2, 5, 9), term(1, 4));
    expect([1, 2].map((node) => leadingOf(world, node))).toEqual(['deposed', null]);
    world.nodes.get(1)!.up = false;
    expect(leadingOf(world, 1)).toBeNull();
  });
});
