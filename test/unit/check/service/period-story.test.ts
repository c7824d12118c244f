import { describe, expect, it } from 'vitest';
import { periodStory } from '#check/service/period-story.ts';
import { periodColumns } from '#check/service/period-table.ts';
import { Replayer } from '#host/replayer/replayer.ts';
import { protocolNamed, protocolOf } from '#protocols/kits.ts';
import { finish } from '#simulator/replay.ts';
import { reportedJson } from '#test/support/reported.ts';
import { played, runOf } from '#test/support/scenarios.ts';

/** Plays a scenario, and tells its last period as the window does while that lasts. */
function told(name: string, fields: string) {
  const protocol = protocolNamed(name);
  const cluster = played(runOf(`synod: 1\ntitle: T\nseed: 3\nprotocol: ${name}\n${fields}`));
  const { events } = reportedJson(cluster);
  const replayer = new Replayer({ protocolOf });
  const end = { at: cluster.now, seq: events.length };
  finish(replayer.load(cluster.run(), end, 1, null));
  const periods = replayer.periods(end, 0);
  const story = periodStory(periods.at(-1)!, protocol, true).join(' ');
  return { events, story, row: periods.at(-1)!.islands[0]!, columns: periodColumns(periods, protocol) };
}

const ROLES = 'nodes: 6\nconfig: { roles: [[acceptor], [acceptor], [acceptor], [proposer], [proposer], [learner]] }';

describe('catching up', () => {
  it('a server that a bridge does not help misses ever more', () => {
    const { events, story } = told(
      'raft',
      `nodes: 3
clients: 1
commands:
  - { at: 0 s, type: request, node: n1, request: { type: campaign } }
  - { at: 8 s, type: partition, groups: [[n1, n2, c1], [n3]] }
  - { at: 16 s, type: cut, links: [{ from: n1, to: n3 }, { from: n3, to: n1 }] }
  - { at: 16 s, type: partition, groups: [[n1, n2, n3, c1]] }
until: 30 s`,
    );
    const applied = (node: number) => events.findLast((one) => one.type === 'apply' && one.node === node).to;
    const left = Number(/n3 still has (\d+) missed entries/.exec(story)![1]);
    // The leader hears of a deciding vote a little later.
    expect([0, 1]).toContain(left - (applied(1) - applied(3)));
  });

  it.each([
    ['only the participant that was cut off', '[[n1, n2, n3], [n4]]', [4]],
    ['also one that was cut off with the outcome in flight', '[[n1, n2], [n3, n4]]', [3, 4]],
  ])('%s catches up', (_, groups, nodes) => {
    const { row } = told(
      'twophase',
      `nodes: 4
network: { latency: 500 ms }
commands:
  - { at: 1 s, type: propose, node: n1, value: red, slot: 1 }
  - { at: 2.1 s, type: partition, groups: ${groups} }
  - { at: 2.2 s, type: partition, groups: [[n1, n2, n3, n4]] }
until: 9 s`,
    );
    expect(row.catchUps.map(({ node }) => node)).toEqual(nodes);
  });
});

it.each([
  [2, false],
  [20, true],
])('without a learner, a request of %i s ago is told as waiting: %s', (seconds, isTold) => {
  const { story } = told(
    'paxos',
    `${ROLES}
client: {}
commands: [{ at: 0 s, type: crash, node: n6 }]
until: ${seconds} s`,
  );
  expect(story.includes('still waiting')).toBe(isTold);
});

it.each([
  ['zab', true],
  ['raft', false],
])('the campaigns of %s are put down to self-nomination: %s', (name, isTold) => {
  const { story, columns } = told(name, 'nodes: 5\nuntil: 10 s');
  expect(story.includes('5 campaigns began, since every server that looks for a leader nominates itself')).toBe(isTold);
  expect(columns.at(-1)!.meaning.includes('nominates itself')).toBe(isTold);
});
