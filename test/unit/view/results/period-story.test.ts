import { describe, expect, it } from 'vitest';
import { wholeStory } from '#test/support/view/whole-story.ts';
import { periodColumns, periodsMarkdown } from '#view/results/period-table.ts';
import { Replayer } from '#cluster/replayer/replayer.ts';
import { protocolNamed, protocolOf } from '#protocols/kits.ts';
import { finish } from '#cluster/inline/replay.ts';
import { programRun } from '#test/support/programs/memory-programs.ts';
import { reported, reportedJson } from '#test/support/reported.ts';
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
  const story = wholeStory(periods.at(-1)!, protocol, true).join(' ');
  const table = periodsMarkdown(periods, protocol);
  const rows = periods.at(-1)!.islands;
  return { events, story, table, rows, row: rows[0]!, columns: periodColumns(periods, protocol) };
}

const ROLES = 'nodes: 6\nconfig: { roles: [[acceptor], [acceptor], [acceptor], [proposer], [proposer], [learner]] }';

describe('falling behind', () => {
  const CALM =
    'nodes: 3\nuntil: 40 s\ncommands:\n  - { at: 0 s, type: request, node: n1, request: { type: campaign } }';
  const SLOW_N3 = '{ at: 8 s, type: link, to: n3, settings: { latency: 12 s } }';
  const CUT_N3 = '{ at: 8 s, type: cut, links: [{ from: n1, to: n3 }, { from: n3, to: n1 }] }';

  it.each([
    ['a slow link', SLOW_N3],
    ['a bridge', CUT_N3],
  ])('a follower behind %s is told with the commits that it lacks', (_, command) => {
    const { events, story, table, row } = told('raft', `${CALM}\n  - ${command}`);
    const applied = (node: number) => events.findLast((one) => one.type === 'apply' && one.node === node).to;
    const [{ count }] = row.behind;
    // The leader hears of a deciding vote a little later.
    expect([0, 1, 2]).toContain(count - (applied(1) - applied(3)));
    expect([story, table]).toEqual([
      expect.stringContaining(`n3 is ${count} commits behind.`),
      expect.stringContaining(`n3 behind by ${count}`),
    ]);
  });

  it.each([
    ['in a calm run', ''],
    ['once its link is fast again', `\n  - ${SLOW_N3}\n  - { at: 20 s, type: link, to: n3, settings: null }`],
    [
      'while it is cut off, which the table says anyway',
      '\n  - { at: 8 s, type: partition, groups: [[n1, n2, c1, c2], [n3]] }',
    ],
  ])('nobody is told to be behind %s', (_, commands) => {
    const { rows, story } = told('raft', CALM + commands);
    expect([rows.flatMap(({ behind }) => behind), story.includes('behind')]).toEqual([[], false]);
  });
});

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
    const left = Number(/n3 still has (\d+) missed commits/.exec(story)![1]);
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
  expect(/waited (up to )?\d\d.*: no learner can tell/.test(story)).toBe(isTold);
});

it.each([
  ['zab', true],
  ['raft', false],
])('the campaigns of %s are put down to self-nomination: %s', (name, isTold) => {
  const { story, columns } = told(name, 'nodes: 5\nuntil: 10 s');
  expect(story.includes('5 campaigns began, since every server that looks for a leader nominates itself')).toBe(isTold);
  expect(columns.find(({ title }) => title === 'Elections')!.meaning.includes('nominates itself')).toBe(isTold);
});

describe('an answer that took long', () => {
  const slowLink = (at: string, latency: string) =>
    `{ at: ${at}, type: link, from: c2, to: n1, settings: { latency: ${latency} } }`;
  const ask = (client: string, operation: string) =>
    `{ at: 6 s, type: request, node: ${client}, request: { type: operate, operation: ${operation}, server: n1 } }`;
  /** After a fault elsewhere, two quick writes, and a request over a link of this latency. */
  const run = (operation: string, latency: string) =>
    told(
      'raft',
      `nodes: 1
clients: 3
network: { latency: 10 ms }
config: { load: { sessions: 0 } }
commands: [${slowLink('5.5 s', latency)}, { at: 5.5 s, type: cut, links: [{ from: c3, to: n1 }] },
  ${ask('c1', 'put x = 1')}, ${ask('c1', 'put y = 1')}, ${ask('c2', operation)}]
until: 9 s`,
    );

  it.each(['put z = 1', 'get x'])('"%s" over a slow link is told with its time', (operation) => {
    expect(run(operation, '490 ms').story).toMatch(
      new RegExp(`“${operation}” w(as|ere) answered (after|within) 500 ms`),
    );
  });

  it.each([
    ['490 ms', '500 ms'],
    ['20 ms', '30 ms'],
  ])('a read over a link of %s is the table’s longest wait: %s', (latency, wait) => {
    expect(run('get x', latency).table).toContain(`| 20 ms | ${wait} |`);
  });
});

it.each([
  ['refused', { type: 'error', code: 11 }],
  ['given up', { type: 'error', code: 13 }],
])('requests that were %s are told with that cause', (cause, reply) => {
  const run = programRun('lock-step', (io) => (message) => io.reply(message, reply));
  run.play(1);
  const count = run.eventsOf('return').length + run.eventsOf('abandon').length;
  expect(
    reported(run.cluster)
      .replaceAll(/\s+/g, ' ')
      .match(/\d+ requests were [a-z ]+\./g),
  ).toEqual([`${count} requests were ${cause}.`]);
});

it('a request whose client crashed is told as lost in a crash', () => {
  const { story } = told(
    'raft',
    `nodes: 1
clients: 1
config: { load: { pause: 10 ms } }
commands: [{ at: 0 s, type: crash, node: n1 }, { at: 3 s, type: network, settings: { loss: 5 % } }, { at: 6 s, type: crash, node: c1 }]
until: 7 s`,
  );
  expect(story).toContain('1 request had no answer when c1 crashed.');
});

it.each(['raft', 'multipaxos'])('a heal that joins two leaders of %s calls neither of them deposed', (name) => {
  const storyAt = (until: string) =>
    told(
      name,
      `nodes: 3
config: { checkQuorum: false }
commands:
  - { at: 0 s, type: request, node: n1, request: { type: campaign } }
  - { at: 8 s, type: partition, groups: [[n1], [n2, n3, c1, c2]] }
  - { at: 30 s, type: partition, groups: [[n1, n2, n3, c1, c2]] }
until: ${until}`,
    ).story;
  expect(storyAt('30001 ms')).toMatch(/n1 and n[23] each claim the lead\./);
  expect(storyAt('30001 ms')).not.toContain('believes');
  expect(storyAt('40 s')).toMatch(/n[23] kept the lead.* n1 stepped down/);
});

it('a row with a won election and no campaign says that the campaign began earlier', () => {
  // The candidate has asked for votes by 0.9 s, and has them at 1.6 s.
  const { row, table } = told(
    'raft',
    `nodes: 3
network: { latency: 800 ms }
config: { preVote: false }
commands:
  - { at: 0 s, type: request, node: n1, request: { type: campaign } }
  - { at: 900 ms, type: partition, groups: [[n1, n2, c1, c2], [n3]] }
until: 2 s`,
  );
  expect(row).toMatchObject({ campaigns: 0, won: 1 });
  expect(table.match(/the winning campaign began earlier/g)).toHaveLength(1);
});

describe('one thing is said one way', () => {
  const ALONE =
    'nodes: 5\nclient: { enabled: false }\ncommands:\n  - { at: 1 s, type: partition, groups: [[n1, n2], [n3, n4, n5]] }';
  const kiwi = (node: string) => `\n  - { at: 2 s, type: propose, node: ${node}, value: kiwi }`;

  it('waiting requests for the same value are told as one count', () => {
    expect(told('paxos', `until: 20 s\n${ALONE}${kiwi('n1')}${kiwi('n2')}`).story).toContain(
      '2 requests for kiwi have waited',
    );
  });

  it('a wait that is not over has the same number in the story and in both columns', () => {
    const { story, table } = told('paxos', `until: 21.88 s\n${ALONE}${kiwi('n1')}`);
    expect(new Set(`${story} ${table}`.match(/(?:over |waited |\| )19\.\d s/g))).toEqual(
      new Set(['waited 19.8 s', 'over 19.8 s', '| 19.8 s']),
    );
  });

  it('a leader that wins another election is elected again', () => {
    const freeze = '{ at: 10 s, type: fault, node: leader, fault: freeze, settings: { duration: 6 s } }';
    const { story, events } = told('zab', `nodes: 2\nuntil: 60 s\ncommands:\n  - ${freeze}`);
    const [first, second] = events.filter((one) => one.type === 'lead' && one.on).map(({ node }) => node);
    expect([second, story]).toEqual([first, expect.stringContaining(`n${first} was elected again after`)]);
  });
});
