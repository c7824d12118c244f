import { expect, test } from 'vitest';
import { Observer } from '#cluster/script/conditions.ts';
import { createHeader } from '#cluster/setup/run.ts';
import { applyEvent, createWorld } from '#cluster/world/world.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { eventsOf } from '../../support/events.ts';
import { outcome, played, runOf } from '../../support/scenarios.ts';

const expected = 'expect: [Agreement violated, two values, never two values]';

const unseen = `
synod: 1
title: Two values, and every learner knows the first
protocol: paxos
nodes: 5
network: { latency: { distribution: constant, min: 500 ms } }
config:
  quorum: { type: counted, phase1: 1, phase2: 2 }
  roles: [[acceptor, learner], [acceptor, learner], [acceptor, learner], [proposer], [proposer]]
commands:
  - { at: 500 ms, type: cut, links: [{ from: n4, to: n1 }, { from: n1, to: n5 }, { from: n2, to: n5 }, { from: n3, to: n5 }, { from: n4, to: n5 }] }
  - { at: 1 s, type: propose, node: n4, value: blue, slot: 1 }
  - { at: 6 s, type: mend }
  - { at: 6 s, type: cut, links: [{ from: n2, to: n5 }, { from: n3, to: n5 }, { from: n4, to: n5 }] }
  - { at: 6001 ms, type: propose, node: n5, value: red, slot: 1 }
until: 20 s
${expected}
`;

const stale = `
synod: 1
title: A promise of an earlier ballot is counted
protocol: paxos
mutant: older-promise-counted
nodes: 3
network: { latency: { distribution: constant, min: 100 ms } }
commands:
  - { at: 0 s, type: cut, links: [{ from: n1, to: n3 }, { from: n3, to: n1 }] }
  - { at: 0 s, type: link, from: n2, to: n1, settings: { latency: { distribution: constant, min: 6 s } } }
  - { at: 500 ms, type: propose, node: n1, value: red, slot: 1 }
  - { after: 1 promise from n2 to n1 sent, type: link, from: n2, to: n1, settings: { loss: { probability: 100 % } } }
  - { at: 1 s, type: propose, node: n3, value: blue, slot: 1 }
until: 25 s
${expected}
`;

test.each([
  ['when only acceptors know of them', unseen],
  ['after a stale promise', stale],
])('two values are detected %s', (_, text) => {
  const run = runOf(text);
  const cluster = played(run);
  expect(outcome(run, cluster).map(({ state }) => state)).toEqual(['met', 'met', 'broken']);
  const world = createWorld(run.header);
  for (const event of eventsOf(cluster.scheduler.log)) applyEvent(world, event);
  const { value, conflict } = world.chosen.get(1)!;
  expect([value, conflict?.value].sort()).toEqual(['blue', 'red']);
});

test.each(['raft', 'zab'])('in %s, a server that applies a different value counts as one conflict', (name) => {
  const protocol = protocolNamed(name);
  const observer = new Observer(protocol, createHeader(protocol, { nodes: 3, seed: 1 }));
  const told = [
    [1, 'red'],
    [2, 'red'],
    [3, 'blue'],
    [1, 'blue'],
  ] as const;
  const found = told.map(([node, value], seq) => {
    const event = {
      type: 'chosen',
      seq,
      at: 0,
      node,
      slot: 4,
      value,
      sort: 'command',
      rank: { round: 1, node: 1 },
      quorum: [],
    } as const;
    observer.take(event);
    return observer.countIn({ type: 'conflict' }, event);
  });
  expect(found).toEqual([0, 0, 1, 0]);
});
