import { expect, test } from 'vitest';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { isClient } from '#protocols/kit/protocol.ts';
import { eventsOf } from '#test/support/events.ts';
import { runOf } from '#test/support/scenarios.ts';

/** Returns a function that lists the servers which the client asked between two seconds. */
function play(head: string, nearest: boolean, seconds: number) {
  const cluster = new InlineCluster(
    runOf(`synod: 1
title: T
${head}
nodes: 5
clients: 1
seed: 1
nonVoting: [n4, n5]
regions: [{ name: main, nodes: [n1, n2, n3] }, { name: far, nodes: [n4, n5, c1] }]
roundTrips: 150 ms
config: { load: { nearest: ${nearest}, transactions: 0, reads: 80, swaps: 0, pause: 50 ms } }`).header,
  );
  cluster.runUntil(seconds * 1e6);
  const sent = eventsOf(cluster.scheduler.log).filter((event) => event.type === 'send' && isClient(event.node));
  return (from: number, to: number) => sent.filter(({ at }) => at >= from * 1e6 && at < to * 1e6).map((one) => one.to);
}

test.each(['like: zookeeper', 'like: etcd', 'protocol: multipaxos\ntimers: etcd'])(
  'with %j, a client stays with its nearest server only if asked to',
  (head) => {
    expect(new Set(play(head, true, 6)(4, 6))).toEqual(new Set([4]));
    expect(play(head, false, 6)(4, 6)).not.toContain(4);
  },
);

test('a client moves to the next nearest server while its own is down, and then returns', () => {
  const commands = 'commands: [{ at: 3 s, type: crash, node: n4 }, { at: 6 s, type: restart, node: n4 }]';
  const asked = play(`like: zookeeper\n${commands}`, true, 12);
  expect(asked(3, 6).filter((server) => server === 5).length).toBeGreaterThan(0.8 * asked(3, 6).length);
  expect(new Set(asked(10, 12))).toEqual(new Set([4]));
});
