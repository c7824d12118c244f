/** What must wait for a freeze, or for a sync that a step itself does not wait for. */
import { expect, it } from 'vitest';
import type { RunEvent } from '#cluster/events/events.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { eventsOf } from '#test/support/events.ts';
import { started } from '#test/support/runner.ts';
import { headerWith } from '#test/support/trace.ts';

const SECOND = 1_000_000;

function settled(protocol: string, syncMode: string, nodes: number) {
  const config = {
    syncMode,
    load: { sessions: 0 },
    ...(protocol === 'raft' && { preVote: false, checkQuorum: false }),
  };
  const cluster = new InlineCluster(headerWith({ protocol, nodes, clients: 1, config }));
  cluster.runUntil(15 * SECOND);
  const {
    log,
    protocol: { messages },
  } = cluster.scheduler;
  const leader = eventsOf(log).findLast((event) => event.type === 'lead')!.node;
  return {
    leader,
    put: { node: 16, request: { type: 'operate', operation: { type: 'put', key: 'x', value: '1' }, server: leader } },
    /** Slows a node's disk down, and returns the order of its syncs, and of its events or messages named `name`. */
    orderAt(node: number, name: string, asked: { node: number; request: object }): string[] {
      const mark = log.mark();
      cluster.command({ type: 'fault', node, fault: 'slow-disk', settings: { sync: SECOND / 10 } });
      cluster.command({ type: 'request', ...asked });
      cluster.runUntil(cluster.now + 3 * SECOND);
      const nameOf = (event: RunEvent) => (event.type === 'send' ? messages[event.kind]!.name : event.type);
      const own = eventsOf(log, mark).filter((event) => 'node' in event && event.node === node);
      return [...new Set(own.map(nameOf))].filter((one) => one === name || one === 'synced');
    },
  };
}

it.each([
  ['raft', 'group', 'appended'],
  ['zab', 'background', 'ack'],
])('a follower acknowledges an entry only after its shared sync: %s', (protocol, syncMode, name) => {
  const { leader, put, orderAt } = settled(protocol, syncMode, 2);
  expect(orderAt(3 - leader, name, put)).toEqual(['synced', name]);
});

it.each([
  ['raft', 'group'],
  ['zab', 'background'],
])('a leader counts its own copy only after its shared sync: %s', (protocol, syncMode) => {
  const { leader, put, orderAt } = settled(protocol, syncMode, 1);
  expect(orderAt(leader, 'chosen', put)).toEqual(['synced', 'chosen']);
});

it('a Raft vote waits for its sync, also where saves share syncs', () => {
  const { leader, orderAt } = settled('raft', 'group', 3);
  const [candidate, voter] = [1, 2, 3].filter((node) => node !== leader);
  expect(orderAt(voter, 'vote', { node: candidate, request: { type: 'campaign' } })).toEqual(['synced', 'vote']);
});

it('a frozen node leaves a request waiting, even with nothing else to do', () => {
  const { run } = started();
  expect(run(1, 50, [{ at: 1, ask: [['note', 'one']] }], { control: { frozenUntil: 100 } }).notes).toEqual([]);
  expect(run(100, 101).notes).toEqual(['one']);
});
