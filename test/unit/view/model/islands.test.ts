import { describe, expect, it } from 'vitest';
import { createWorld, type World } from '#cluster/world/world.ts';
import { completeNetwork } from '#cluster/network/settings.ts';
import { directionKey, isolate, unpartitioned } from '#cluster/network/topology.ts';
import type { NodeId, NodeView } from '#protocols/kit/protocol.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { createHeader } from '#cluster/setup/run.ts';
import { headCountText, dropText, islandStatus, islandText } from '#view/model/network/islands.ts';
import type { PaxosReplica } from '#protocols/paxos-family/view.ts';
import { neighbour } from '#renderer/stage/layout/neighbour.ts';

function worldOf(nodes: number, config: unknown = {}, down: readonly NodeId[] = [], protocol = 'paxos'): World {
  const world = createWorld(createHeader(protocolNamed(protocol), { nodes, seed: 1, config }));
  for (const node of world.nodes.values()) node.up = !down.includes(node.node);
  return world;
}

const verdict = (world: World, nodes: readonly NodeId[]) => {
  const { count, verdict: said } = islandStatus(world, nodes);
  return `${count} · ${said}`;
};

describe('the status of an island', () => {
  it('an island with a majority of the acceptors has the status "can choose"', () => {
    const world = worldOf(5);
    expect(verdict(world, [1, 2, 3])).toBe('3 of 5 acceptors · can choose');
    expect(verdict(world, [4, 5])).toBe('2 of 5 acceptors · cannot choose');
    expect(verdict(worldOf(1), [1])).toBe('1 of 1 acceptor · can choose');
  });

  it("an island's status says how many nodes are missing", () => {
    for (const [protocol, voters] of [
      ['paxos', 'acceptors'],
      ['raft', 'members'],
    ]) {
      expect(headCountText(islandStatus(worldOf(5, {}, [], protocol), [4, 5]))).toBe(
        `2 of 5 ${voters}, 3 needed: one more would do`,
      );
    }
  });

  it("an island's status counts only running nodes", () => {
    expect(verdict(worldOf(5, {}, [2]), [1, 2, 3])).toBe('2 of 5 acceptors · cannot choose');
  });

  it("an island's status counts only acceptors, and reports a missing proposer", () => {
    const roles = [['proposer'], ['acceptor'], ['acceptor'], ['acceptor'], ['learner']];
    const world = worldOf(5, { roles });
    expect(verdict(world, [1, 2, 3])).toBe('2 of 3 acceptors · can choose');
    expect(verdict(world, [2, 3, 4, 5])).toBe('3 of 3 acceptors · no proposer');
    expect(verdict(world, [1, 5])).toBe('0 of 3 acceptors · cannot choose');
  });

  it('an island needs a proposer that reaches a quorum over links that are not cut', () => {
    const world = worldOf(5);
    const cut = (...pairs: [number, number][]) => pairs.forEach(([from, to]) => world.cuts.add(directionKey(from, to)));
    cut([1, 2], [1, 3], [2, 3], [2, 4]);
    expect(verdict(world, [1, 2, 3, 4, 5])).toBe('5 of 5 acceptors · can choose');
    for (const from of [1, 2, 3, 4, 5]) for (const to of [1, 2, 3, 4, 5]) if (from !== to) cut([from, to]);
    expect(verdict(world, [1, 2, 3, 4, 5])).toBe('5 of 5 acceptors · cuts leave no quorum');
    expect(islandStatus(world, [1, 2, 3, 4, 5]).able).toBe(false);
    world.cuts.clear();
    // Only n1 reaches others. n2 and n3 can reply, which makes a majority with n1.
    for (const from of [2, 3, 4, 5]) for (const to of [2, 3, 4, 5]) if (from !== to) cut([from, to]);
    cut([4, 1], [5, 1]);
    expect(islandStatus(world, [1, 2, 3, 4, 5]).able).toBe(true);
    cut([3, 1]);
    expect(islandStatus(world, [1, 2, 3, 4, 5]).able).toBe(false);
  });

  it("an island's status names the phases that it can complete under flexible quorums", () => {
    const world = worldOf(5, { quorum: { type: 'counted', phase1: 4, phase2: 2 } });
    expect(verdict(world, [1, 2, 3, 4])).toBe('4 of 5 acceptors · can choose');
    expect(verdict(world, [1, 2, 3])).toBe('3 of 5 acceptors · phase 2 only');
    expect(verdict(world, [5])).toBe('1 of 5 acceptors · cannot choose');
    expect(verdict(worldOf(5, { quorum: { type: 'counted', phase1: 2, phase2: 4 } }), [1, 2])).toBe(
      '2 of 5 acceptors · phase 1 only',
    );
    expect(verdict(worldOf(5, { quorum: { type: 'counted', phase1: 2, phase2: 2 } }), [1, 2])).toBe(
      '2 of 5 acceptors · can choose',
    );
  });

  it("under grid quorums, an island's status depends on which nodes it has", () => {
    const grid = worldOf(6, { quorum: { type: 'grid', rows: 2, columns: 3 } });
    expect(verdict(grid, [1, 2, 3])).toBe('3 of 6 acceptors · phase 1 only');
    expect(verdict(grid, [1, 4, 2])).toBe('3 of 6 acceptors · phase 2 only');
    expect(verdict(grid, [1, 2, 3, 6])).toBe('4 of 6 acceptors · can choose');
    expect(verdict(grid, [1, 5, 6])).toBe('3 of 6 acceptors · cannot choose');
  });
});

describe('an island whose nodes do not answer', () => {
  const freeze = (world: World, node: NodeId) => {
    const shown = world.nodes.get(node)!;
    shown.faults.set('freeze', { duration: 10_000_000 });
    shown.faultsAt.set('freeze', 0);
  };

  it("an island's status says how many nodes are frozen, and what is needed", () => {
    const world = worldOf(3);
    freeze(world, 2);
    expect(verdict(world, [1, 2, 3])).toBe('2 of 3 acceptors · can choose');
    freeze(world, 3);
    expect(islandStatus(world, [1, 2, 3])).toMatchObject({
      count: '1 of 3 acceptors',
      needed: '2 needed',
      countShort: '1/3',
      verdict: 'cannot choose: 2 frozen',
      able: false,
    });
  });

  it("an island's status does not blame frozen nodes when the island is too small anyway", () => {
    const world = worldOf(5);
    freeze(world, 2);
    expect(islandStatus(world, [1, 2])).toMatchObject({ verdict: 'cannot choose', missing: 2 });
  });

  it("an island's status reports total loss, and respects per-link settings", () => {
    const world = worldOf(3);
    const network = completeNetwork({ loss: { probability: 1 } });
    world.network = network;
    expect(verdict(world, [1, 2, 3])).toBe('3 of 3 acceptors · cannot choose: 100 % loss');
    for (const [from, to] of [
      [1, 2],
      [2, 1],
    ] as const)
      world.links.set(directionKey(from, to), completeNetwork({}));
    expect(verdict(world, [1, 2, 3])).toBe('3 of 3 acceptors · can choose');
    expect(verdict(Object.assign(worldOf(1), { network }), [1])).toBe('1 of 1 acceptor · can choose');
  });

  it.each(['loss: 0.999', 'loss: 1', 'corruption: 1', 'flapping: 1'])(
    "an island's status considers every fault that can stop all packets: %s",
    (text) => {
      const [fault, share] = text.split(': ') as [string, string];
      const settings = { loss: { probability: +share }, corruption: { share: +share }, flapping: { down: +share } }[
        fault
      ]!;
      const world = Object.assign(worldOf(3), { network: completeNetwork({ [fault]: settings }) });
      expect(verdict(world, [1, 2, 3])).toBe(
        `3 of 3 acceptors · ${share === '1' ? 'cannot choose: 100 % loss' : 'can choose'}`,
      );
    },
  );
});

describe('an island of a replicated log', () => {
  const roles = ['proposer', 'acceptor', 'learner'] as const;
  const shown = (leader: boolean, round: number, memberStatus: 'member' | 'joining' = 'member'): NodeView => ({
    roles,
    leading: leader,
    status: '',
    slots: [],
    replica: {
      memberStatus,
      promised: { round, node: 1 },
      leader: 1,
      members: [1, 2, 3, 4, 5],
      snapshot: 0,
      applied: 0,
      highest: 0,
      skipped: 0,
      database: { next: 1, open: [], openCount: 0, committed: 0, entries: [], entryCount: 0 },
    } as PaxosReplica,
  });

  it('an island of a replicated log needs only a phase-2 quorum while it follows a leader', () => {
    const world = worldOf(5, { quorum: { type: 'counted', phase1: 4, phase2: 2 } });
    for (const node of [1, 2, 3]) world.nodes.get(node)!.view = shown(node === 1, 3);
    world.terms = [{ node: 1, rank: { round: 3, node: 1 }, from: 0, seq: 0, until: null }];
    expect(verdict(world, [1, 2])).toBe('2 of 5 acceptors · can choose while n1 leads');
    expect(islandStatus(world, [1, 2]).able).toBe(true);
    expect(verdict(world, [2, 3])).toBe('2 of 5 acceptors · phase 2 only');
    world.nodes.get(2)!.view = shown(false, 4);
    expect(verdict(world, [1, 2])).toBe('2 of 5 acceptors · phase 2 only');
    expect(islandStatus(world, [1, 2]).able).toBe(false);
  });

  it("an island's status counts only voting members", () => {
    const world = worldOf(5);
    world.members = { slot: 1, members: [1, 2, 3], before: world.founders };
    expect(verdict(world, [1, 2, 4, 5])).toBe('2 of 3 acceptors · can choose');
    world.nodes.get(2)!.view = shown(false, 1, 'joining');
    expect(verdict(world, [1, 2, 4, 5])).toBe('2 of 3 acceptors · can choose');
    world.nodes.get(2)!.view = shown(false, 1, 'rebuilding');
    expect(verdict(world, [1, 2, 4, 5])).toBe('1 of 3 acceptors · cannot choose');
  });
});

describe('the preview of a drop', () => {
  const groups = unpartitioned([1, 2, 3, 4, 5]);

  it('the drop preview says which links are cut, and how many acceptors stay together', () => {
    expect(dropText(worldOf(5), groups, isolate(groups, [5]))).toBe('cuts 4 links · leaves 4 of 5 acceptors together');
    expect(dropText(worldOf(2), unpartitioned([1, 2]), [[1], [2]])).toBe('cuts 1 link · no island can choose');
  });

  it('the drop preview warns when no island could choose a value', () => {
    const before = [
      [1, 2, 3],
      [4, 5],
    ];
    expect(dropText(worldOf(5), before, [[1, 2], [3], [4, 5]])).toBe('cuts 2 links · no island can choose');
  });

  it('the drop preview counts healed and cut links for a move between islands', () => {
    const before = [
      [1, 2, 3],
      [4, 5],
    ];
    expect(dropText(worldOf(5), before, groups)).toBe('heals 6 links · brings 5 of 5 acceptors together');
    expect(dropText(worldOf(5), before, [[1, 2, 3, 4], [5]])).toBe(
      'cuts 1 link · heals 3 links · leaves 4 of 5 acceptors together',
    );
    expect(dropText(worldOf(5), before, before)).toBe('changes no link');
  });
});

describe('stage navigation', () => {
  it('the island of a node is described by its members', () => {
    expect(islandText([[1, 3], [2]], 1)).toBe('island of n1 and n3');
    expect(islandText([[1, 3], [2]], 2)).toBe('alone on its island');
  });

  it('arrow keys move to the nearest node in their direction', () => {
    const places = new Map([
      [1, { x: 100, y: 0 }],
      [2, { x: 200, y: 80 }],
      [3, { x: 100, y: 200 }],
      [4, { x: 0, y: 80 }],
    ]);
    expect(neighbour(places, 1, 'ArrowRight')).toBe(2);
    expect(neighbour(places, 1, 'ArrowDown')).toBe(3);
    expect(neighbour(places, 2, 'ArrowLeft')).toBe(4);
    expect(neighbour(places, 1, 'ArrowUp')).toBeNull();
    expect(neighbour(places, 1, 'Enter')).toBeNull();
  });
});
