import { describe, expect, it } from 'vitest';
import {
  CHOSEN_KEPT_MAX,
  applyEvent,
  applyView,
  createUnshownWorld,
  createWorld,
  forkWorld,
  packetProgress,
  type World,
} from '#cluster/world/world.ts';
import { createHeader } from '#cluster/setup/run.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { acceptedBy } from '#cluster/world/votes.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { slotRecord } from '#protocols/paxos/machine/state.ts';
import { eventsOf, type UnnumberedEvent } from '#test/support/events.ts';
import { randomRun } from '#test/support/random/random-run.ts';
import { slowUnless } from '#test/support/tiers.ts';

const header = createHeader(protocolNamed('paxos'), { nodes: 3, seed: 1 });

function fold(...events: UnnumberedEvent[]): World {
  // The packets here have no bodies from which to read attempts.
  const world = createUnshownWorld(header);
  events.forEach((event, seq) => applyEvent(world, { ...event, seq } as never));
  return world;
}

const start = (node: number, incarnation = 1): UnnumberedEvent => ({
  at: 0,
  type: 'start',
  node,
  incarnation,
  disk: 'new',
});
const send = (packet: number, due: number): UnnumberedEvent => ({
  at: 1,
  type: 'send',
  node: 1,
  packet,
  to: 2,
  due,
  kind: 2,
  body: new Uint8Array([packet]),
});
const chosen = (node: number, value = 'red', quorum = [1, 2], slot = 1): UnnumberedEvent => ({
  at: 9,
  type: 'chosen',
  node,
  slot,
  value,
  rank: { round: 1, node: 1 },
  quorum,
  sort: 'command',
});
const vote = (node: number, value = 'red', slot = 1, round = 1): UnnumberedEvent => {
  const ballot = { round, node: 1 };
  return {
    at: 8,
    type: 'save',
    node,
    records: [slotRecord(slot, { promised: ballot, acceptedBallot: ballot, acceptedValue: value })],
  };
};
const crash = (node: number, error = ''): UnnumberedEvent => ({ at: 10, type: 'crash', node, point: 'now', error });

describe('nodes', () => {
  it("the world's nodes are down before they start, then up, and down with their error after a crash", () => {
    expect(createWorld(header).nodes.get(2)).toMatchObject({ up: false, incarnation: 0, error: null, view: null });
    expect(fold(start(2)).nodes.get(2)).toMatchObject({ up: true, incarnation: 1, disk: 'new' });
    expect(fold(start(2), crash(2)).nodes.get(2)).toMatchObject({ up: false, error: null });
    const failed = fold(start(2), crash(2, 'out of memory'));
    expect(failed.nodes.get(2)!.error).toBe('out of memory');
    applyEvent(failed, { seq: 2, at: 11, type: 'start', node: 2, incarnation: 2, disk: 'erased' });
    expect(failed.nodes.get(2)).toMatchObject({ up: true, incarnation: 2, disk: 'erased', error: null });
  });

  it("the world's nodes keep timers until they fire, are cancelled or reset, or the node crashes", () => {
    const set = (name: string, due: number): UnnumberedEvent => ({ at: 3, type: 'setTimer', node: 1, name, due });
    const world = fold(
      start(1),
      set('a', 10),
      set('b', 20),
      set('c', 30),
      set('a', 15),
      { at: 10, type: 'timer', node: 1, name: 'b' },
      {
        at: 10,
        type: 'cancelTimer',
        node: 1,
        name: 'c',
      },
    );
    expect([...world.nodes.get(1)!.timers]).toEqual([['a', { setAt: 3, due: 15 }]]);
    applyEvent(world, { seq: 7, ...crash(1) } as never);
    expect(world.nodes.get(1)!.timers.size).toBe(0);
  });

  it("the world's nodes show their disk contents while down", () => {
    const shown = (...events: UnnumberedEvent[]) => fold(start(2), ...events).nodes.get(2)!.view!.slots;
    const lies = { at: 1, type: 'fault', node: 2, fault: 'lying-disk', settings: { lies: 'yes' } } as UnnumberedEvent;
    const red = { accepted: { ballot: { round: 1, node: 1 }, value: 'red' }, proposing: null, chosen: null };
    expect(shown(vote(2), crash(2))).toMatchObject([red]);
    expect(shown(crash(2))).toEqual([]);
    // Saves to a lying disk and records of an erased disk are not shown.
    expect(shown(vote(2), lies, vote(2, 'blue', 1, 2), crash(2))).toMatchObject([red]);
    expect(shown(vote(2), crash(2), { ...start(2, 2), disk: 'erased' } as UnnumberedEvent, crash(2))).toEqual([]);
    const world = fold(start(2), vote(2), crash(2));
    applyView(world, 2, { roles: [], leading: true, status: 'from before the crash', slots: [] });
    expect(world.nodes.get(2)!.view!.slots).toHaveLength(1);
  });

  it("the world's nodes show their latest view", () => {
    const world = fold(start(1));
    const view = { roles: [], leading: false, status: 'idle', slots: [] };
    applyView(world, 1, view);
    expect(world.nodes.get(1)!.view).toBe(view);
    expect(() => fold(start(9))).toThrow('n9 is not a node of this run');
  });
});

describe('packets', () => {
  it('packets are in flight from when they are sent until they arrive or are lost', () => {
    const world = fold(
      start(1),
      send(1, 50),
      send(2, 60),
      send(3, 70),
      { at: 1, type: 'duplicate', packet: 4, of: 3, due: 65 },
      { at: 50, type: 'deliver', node: 2, packet: 1 },
      { at: 55, type: 'lost', packet: 2, cause: 'cut', progress: 0.5 },
    );
    expect([...world.packets.keys()]).toEqual([3, 4]);
    expect(world.packets.get(4)).toMatchObject({
      from: 1,
      to: 2,
      kind: 2,
      sentAt: 1,
      due: 65,
      duplicateOf: 3,
      body: new Uint8Array([3]),
    });
    expect(world.packets.get(3)!.duplicateOf).toBeNull();
    expect(world.counters).toEqual({
      sent: 3,
      delivered: 1,
      duplicated: 1,
      byKind: [undefined, undefined, 3],
      lost: { loss: 0, cut: 1, dead: 0, corrupt: 0, queue: 0, dropped: 0, broken: 0 },
      invoked: 0,
      returned: 0,
    });
    expect(() => applyEvent(world, { seq: 7, at: 60, type: 'duplicate', packet: 5, of: 1, due: 70 })).toThrow(
      'packet 1 was duplicated',
    );
  });
});

describe('a chosen value', () => {
  it('a chosen value lists the learners that know it, and outlives their crashes', () => {
    const world = fold(start(1), chosen(1), chosen(2, 'red', []), chosen(1));
    const known = () => world.chosen.get(1)!;
    const before = known();
    expect(before).toMatchObject({ value: 'red', at: 9, seq: 1, learnedFirst: 1, conflict: null });
    expect([...before.knownTo.keys()]).toEqual([1, 2]);
    applyEvent(world, { seq: 4, ...crash(1) } as never);
    expect([...known().knownTo.keys()]).toEqual([2]);
    applyEvent(world, { seq: 5, ...chosen(1), at: 20 } as never);
    expect([...known().knownTo]).toEqual([
      [2, 9],
      [1, 20],
    ]);
    expect([...before.knownTo.keys()]).toEqual([1, 2]);
  });

  it('a chosen value takes its quorum from the deciding votes, or in learner mode from the first learner that reports one', () => {
    const told = [chosen(3, 'red', []), chosen(2, 'red', [2, 3]), chosen(1, 'red', [1, 2])];
    const world = createWorld(header, 'learners');
    told.forEach((event, seq) => applyEvent(world, { ...event, seq } as never));
    expect(world.chosen.get(1)!.quorum).toEqual([2, 3]);
    expect(fold(...told).chosen.get(1)!.quorum).toEqual([]);
    expect(fold(...told, vote(1), vote(3)).chosen.get(1)).toMatchObject({ quorum: [1, 3], seq: 4 });
  });

  it('a chosen value is recorded once a quorum has saved votes in one ballot, before any node learns it', () => {
    const world = fold(vote(1), vote(2, 'red', 2), vote(1), vote(1, 'red', 1, 2));
    expect(world.chosen.size).toBe(0);
    const [decided] = applyEvent(world, { ...vote(3), seq: 4 } as never);
    expect(decided).toMatchObject({
      slot: 1,
      value: 'red',
      quorum: [1, 3],
      seq: 4,
      learnedFirst: null,
      knownTo: new Map(),
    });
    expect(applyEvent(world, { ...vote(2), seq: 5 } as never)).toEqual([]);
    expect([world.chosenCount, acceptedBy(world.votes!, 1, 'red', world.chosen.get(1)!.rank!)]).toEqual([1, [1, 2, 3]]);
    expect(acceptedBy(world.votes!, 1, 'blue', world.chosen.get(1)!.rank!)).toEqual([]);
  });

  it('a chosen value counts a vote on a slow disk after the sync, and on a lying disk at once', () => {
    const fault = (name: string, settings: object): UnnumberedEvent =>
      ({ at: 1, type: 'fault', node: 2, fault: name, settings }) as UnnumberedEvent;
    const chosenBy = (...events: UnnumberedEvent[]) => [...fold(start(1), start(2), vote(1), ...events).chosen.keys()];
    const slow = fault('slow-disk', { sync: 1000 });
    expect(chosenBy(slow, vote(2))).toEqual([]);
    expect(chosenBy(slow, vote(2), { at: 20, type: 'synced', node: 2 })).toEqual([1]);
    expect(chosenBy(slow, vote(2), crash(2), start(2, 2), { at: 20, type: 'synced', node: 2 })).toEqual([]);
    expect(chosenBy(slow, fault('slow-disk', { sync: 0 }), vote(2))).toEqual([1]);
    expect(chosenBy(fault('lying-disk', { lies: 'yes' }), vote(2), crash(2))).toEqual([1]);
  });

  it('a chosen value conflicts with a second value chosen by votes', () => {
    const world = fold(vote(1), vote(2), vote(2, 'blue', 1, 2), vote(3, 'blue', 1, 2));
    expect(world.chosen.get(1)).toMatchObject({ value: 'red', quorum: [1, 2], conflict: { value: 'blue', nodes: [] } });
  });

  it('a chosen value conflicts with a different value that a learner reports', () => {
    expect(fold(chosen(1), chosen(3, 'blue')).chosen.get(1)).toMatchObject({
      value: 'red',
      conflict: { value: 'blue', nodes: [3] },
    });
    expect(fold(chosen(1), chosen(3, 'blue'), chosen(2, 'blue')).chosen.get(1)!.conflict).toEqual({
      value: 'blue',
      nodes: [2, 3],
    });
    expect(fold(chosen(1), chosen(3, 'blue'), chosen(3)).chosen.get(1)!.conflict).toEqual({ value: 'blue', nodes: [] });
  });

  it('a chosen value is kept for a bounded number of slots, and always if in conflict', () => {
    const world = fold(chosen(1, 'red'), chosen(2, 'blue'));
    let seq = 2;
    const learn = (node: number, slot: number) =>
      applyEvent(world, { seq: seq++, ...chosen(node, 'red', [], slot) } as never);
    for (let slot = 2; slot <= CHOSEN_KEPT_MAX + 10; slot++) learn(1, slot);
    expect(world.chosen.size).toBe(CHOSEN_KEPT_MAX);
    expect(world.chosenCount).toBe(CHOSEN_KEPT_MAX + 10);
    expect([world.chosen.has(1), world.chosen.has(2), world.chosen.has(12)]).toEqual([true, false, true]);
    expect(world.forgottenUpTo).toBe(11);
    learn(3, 5);
    expect([world.chosen.has(5), world.chosenCount]).toEqual([false, CHOSEN_KEPT_MAX + 10]);
    learn(3, 20);
    expect(world.chosen.get(20)!.knownTo.has(3)).toBe(true);
  });
});

describe('the world', () => {
  it('the world keeps requests until they are answered or their node crashes', () => {
    const request = (id: number, node: number): UnnumberedEvent => ({
      at: 2,
      type: 'request',
      node,
      request: id,
      client: 'you',
      body: '{}',
    });
    const world = fold(start(1), request(1, 1), request(2, 1), request(3, 2), {
      at: 3,
      type: 'reply',
      node: 1,
      request: 1,
      reply: { ok: true, text: 'done' },
    });
    expect([...world.requests.keys()]).toEqual([2, 3]);
    applyEvent(world, { seq: 5, ...crash(1) } as never);
    expect([...world.requests.keys()]).toEqual([3]);
  });

  it('the world holds the latest settings', () => {
    const settings = { enabled: false, interval: 1000, proposers: [] };
    const network = { ...header.network, loss: { probability: 1 } };
    const config = { ...(header.config as object), backoff: false };
    const world = fold(
      { at: 1, type: 'partition', groups: [[1], [2, 3]] },
      { at: 1, type: 'network', settings: network },
      { at: 1, type: 'client', settings },
      { at: 1, type: 'configure', config },
      { at: 2, type: 'note', node: 1, text: '' },
      { at: 2, type: 'save', node: 1, records: [] },
    );
    expect(world).toMatchObject({ groups: [[1], [2, 3]], network, client: settings, config, seq: 6, at: 2 });
  });

  it('the world rejects an event that is out of sequence', () => {
    const world = fold(start(1));
    const event = { at: 1, type: 'note', node: 1, text: '' } as const;
    expect(() => applyEvent(world, { ...event, seq: 2 })).toThrow('event 2 came after 0: events are missing');
    expect(() => applyEvent(world, { ...event, seq: 0 })).toThrow(/missing/);
    expect(world.seq).toBe(1);
  });

  for (const [first, last] of [
    [1, 8],
    [9, 30],
  ])
    it(`the world of a random run matches the scheduler: seeds ${first}-${last}`, slowUnless(first === 1), () => {
      for (let seed = first; seed <= last; seed++) {
        const run = randomRun(seed, 10);
        const cluster = new InlineCluster({ ...run.header, script: run.script });
        cluster.runUntil(run.until);
        const { scheduler } = cluster;
        const world = createWorld(run.header);
        for (const event of eventsOf(scheduler.log)) applyEvent(world, event);
        // The world counts packets waiting at a blocked node as in flight.
        const waiting = scheduler.nodeList.flatMap(({ given, inputs, selfPackets }) => [
          ...selfPackets,
          ...[...given, ...inputs].filter((input) => 'packet' in input),
        ]);
        expect(world.packets.size, `seed ${seed}`).toBe(scheduler.router.inFlight + waiting.length);
        expect(world.groups).toEqual(scheduler.router.groups);
        expect(world.network).toEqual(scheduler.router.settings);
        expect(world.client).toEqual(scheduler.client.settings);
        expect(world.config).toEqual(scheduler.config);
        expect(Math.max(0, ...world.chosen.keys())).toBe(scheduler.slotNext - 1);
        for (const [id, node] of world.nodes) {
          const state = scheduler.stateOf(id);
          expect([node.up, node.disk]).toEqual([state.up, state.disk]);
          const timer = Math.min(Infinity, ...[...node.timers.values()].map(({ due }) => due));
          // A blocked node fires its timers only when it resumes.
          if (state.blockedUntil < run.until) expect(timer).toBe(state.nextDue);
        }
        const { sent, duplicated, delivered, lost } = world.counters;
        const gone = Object.values(lost).reduce((sum, count) => sum + count, 0);
        expect(sent + duplicated).toBe(delivered + gone + world.packets.size);
      }
    });
});

describe('a held, retimed or duplicated packet', () => {
  it('a held, retimed or duplicated packet moves linearly from its position to its new arrival time', () => {
    const world = fold(start(1), send(1, 101), { at: 51, type: 'held', packet: 1, progress: 0.5 });
    expect(packetProgress(world.packets.get(1)!, 90)).toBe(0.5);
    applyEvent(world, { seq: 3, at: 91, type: 'retimed', packet: 1, due: 101 } as never);
    const packet = world.packets.get(1)!;
    expect([91, 96, 101, 200].map((at) => packetProgress(packet, at))).toEqual([0.5, 0.75, 1, 1]);
    applyEvent(world, { seq: 4, at: 96, type: 'duplicate', packet: 2, of: 1, due: 116 } as never);
    expect([96, 106, 116].map((at) => packetProgress(world.packets.get(2)!, at))).toEqual([0.75, 0.875, 1]);
  });
});

describe('a forked world', () => {
  it('a forked world is unaffected by later events in its original', () => {
    const world = fold(start(1), send(1, 50), chosen(1));
    const fork = forkWorld(world);
    const before = structuredClone(fork);
    applyEvent(world, { seq: 3, at: 20, type: 'deliver', node: 2, packet: 1 } as never);
    applyEvent(world, { seq: 4, at: 20, type: 'cut', links: [{ from: 1, to: 2 }] } as never);
    applyEvent(world, { seq: 5, at: 20, type: 'fault', node: 1, fault: 'clock', settings: { rate: 2 } } as never);
    applyEvent(world, { seq: 6, ...crash(1) } as never);
    expect(fork).toEqual(before);
    expect(world).not.toEqual(before);
  });
});
