/** The runs whose digests golden-digests.ts pins: for each engine, those of the engine before and of what it added. */
import { expect } from 'vitest';
import type { RunHeader } from '#cluster/setup/run.ts';
import { commandSchema } from '#cluster/commands/commands.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { presets } from '#cluster/network/settings.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { parseScenario } from '#scenario/parse.ts';
import { scenarioRun } from '#scenario/start.ts';
import { backdated, headerOfEngine } from '#test/support/older-run.ts';

/** Every kind of command, and every fault with settings that make it take effect. */
const everything: readonly unknown[] = [
  { type: 'propose', node: 3, value: 'red' },
  { type: 'link', from: 1, to: 2, settings: { loss: { probability: 0.5 }, jitter: { max: 90_000 } } },
  { type: 'link', from: 2, to: 1, settings: { latency: { distribution: 'log-normal', min: 1000 } } },
  {
    type: 'link',
    from: 3,
    to: 1,
    settings: { latency: { distribution: 'trace', trace: [5000, 900_000] }, order: { ordering: 'fifo' } },
  },
  { type: 'link', from: 4, to: 5, settings: { bandwidth: { rate: 100, queue: 2 }, corruption: { share: 0.3 } } },
  {
    type: 'link',
    from: 5,
    to: 4,
    settings: { flapping: { down: 0.5, period: 700_000 }, duplication: { probability: 0.4 } },
  },
  { type: 'fault', node: 1, fault: 'clock', settings: { rate: 2 } },
  { type: 'fault', node: 2, fault: 'slow-disk', settings: { sync: 250_000 } },
  { type: 'fault', node: 3, fault: 'freeze', settings: { duration: 1_200_000 } },
  { type: 'cut', links: [{ from: 1, to: 3 }] },
  { type: 'cut-pattern', pattern: 'bridge', nodes: [4] },
  { type: 'mend' },
  { type: 'crash', node: 2, point: 'after-save' },
  {
    type: 'partition',
    groups: [
      [1, 2],
      [3, 4, 5],
    ],
  },
  { type: 'partition', groups: [[1, 2, 3, 4, 5]] },
  { type: 'restart', node: 2, disk: 'kept' },
  { type: 'fault', node: 4, fault: 'lying-disk', settings: { lies: 'yes' } },
  { type: 'hold', on: true },
  { type: 'hold', on: false },
  { type: 'crash', node: 4 },
  { type: 'restart', node: 4, disk: 'kept' },
  { type: 'crash', node: 5 },
  { type: 'restart', node: 5, disk: 'last-torn' },
  { type: 'crash', node: 5 },
  { type: 'restart', node: 5, disk: 'last-lost' },
  { type: 'fire', node: 1, timer: 'learn' },
  { type: 'network', settings: { loss: { probability: 0.05 } } },
  { type: 'client', settings: { interval: 700_000 } },
  { type: 'configure', config: { backoff: false } },
  { type: 'fault', node: 1, fault: 'full-disk', settings: { full: 'yes' } },
];

/** Commands that only a replicated log has, and one of every kind of operation. */
const ofLog: readonly unknown[] = [
  { type: 'request', node: 16, request: { type: 'operate', operation: { type: 'begin' } } },
  {
    type: 'request',
    node: 16,
    request: { type: 'operate', operation: { type: 'write', transaction: 1, key: 'x', value: '1' } },
  },
  { type: 'request', node: 17, request: { type: 'operate', operation: { type: 'commit', transaction: 1 }, server: 2 } },
  { type: 'request', node: 17, request: { type: 'operate', operation: { type: 'get', key: 'x' }, reads: 'quorum' } },
  {
    type: 'request',
    node: 17,
    request: { type: 'operate', operation: { type: 'get', key: 'x' }, reads: 'local', server: 3 },
  },
  { type: 'request', node: 16, request: { type: 'operate', operation: { type: 'put', key: 'y', value: '2' } } },
  {
    type: 'request',
    node: 16,
    request: { type: 'operate', operation: { type: 'cas', key: 'y', expected: '2', value: '3' } },
  },
  { type: 'add' },
  { type: 'partition', groups: [[1, 2, 3, 4, 5, 6], [17]] },
  { type: 'cut-pattern', pattern: 'deaf', nodes: [16] },
  { type: 'mend' },
  { type: 'partition', groups: [[1, 2, 3, 4, 5, 6]] },
  { type: 'crash', node: 16 },
  { type: 'restart', node: 16, disk: 'kept' },
  { type: 'request', node: 2, request: { type: 'campaign' } },
  { type: 'request', node: 2, request: { type: 'change-members', add: [], remove: [5] } },
  { type: 'remove', node: 5 },
  { type: 'add', node: 9, beside: 1 },
  { type: 'crash', node: 1 },
  { type: 'restart', node: 1, disk: 'erased' },
  { type: 'configure', config: { reads: 'lease', tellAtOnce: false } },
];

/** Each function plays one run and returns its digest. */
type Runs = Record<string, () => string>;

export function runsOf(engine: number): Runs {
  const found: Runs = {};
  for (const { name, network } of presets) {
    const header = headerOfEngine(engine, protocolNamed('paxos'), { nodes: 7, seed: 20_261_123, network });
    found[`network ${name}`] = () => digestAt(60_000_000, header);
  }
  const header = headerOfEngine(engine, protocolNamed('paxos'), { nodes: 5, seed: 7, client: { interval: 1_500_000 } });
  const script = everything.map((command, i) => ({ at: (i + 1) * 900_000, command: commandSchema.parse(command) }));
  found['every command'] = () => digestAt(60_000_000, { ...header, script });
  found['every command of a log'] = () => digestOfLog(engine, 'multipaxos', ofLog);
  return {
    ...found,
    ...(engine >= 4 && sinceEngine4(engine)),
    ...(engine >= 5 && sinceEngine5(engine)),
    ...(engine >= 6 && sinceEngine6(engine)),
    ...(engine >= 7 && sinceEngine7(engine)),
    ...(engine >= 8 && sinceEngine8(engine)),
    ...(engine >= 9 && sinceEngine9(engine)),
    ...(engine >= 10 && sinceEngine10(engine)),
    ...(engine >= 11 && sinceEngine11(engine)),
    ...(engine >= 12 && sinceEngine12(engine)),
  };
}

/** The protocols, commands, settings and faults that came with engine 4. */
function sinceEngine4(engine: number): Runs {
  const found: Runs = {};
  for (const name of ['multipaxos', 'raft', 'zab', 'twophase']) {
    const load = name === 'twophase' ? {} : { clients: 2, config: { load: { pause: 400_000 }, snapshotEvery: 20 } };
    for (const { name: preset, network } of presets) {
      const header = headerOfEngine(engine, protocolNamed(name), { nodes: 5, seed: 4, network, ...load });
      found[`${name}, network ${preset}`] = () => digestAt(40_000_000, header);
    }
  }
  const shared = [
    ...ofLog.filter((command) => command.type !== 'configure' && command.request?.reads === undefined),
    { type: 'retire', node: 4 },
    { type: 'network', settings: { disconnect: { share: 0.02 }, duplication: { probability: 0.1 } } },
  ];
  const own = {
    multipaxos: [{ type: 'configure', config: { checkQuorum: true, preVote: true } }],
    raft: [
      { type: 'configure', config: { reads: 'lease' } },
      { type: 'request', node: 2, request: { type: 'transfer', to: 3 } },
    ],
    zab: [{ type: 'configure', config: { reads: 'local' } }],
  };
  for (const [name, commands] of Object.entries(own)) {
    found[`${name}, every command`] = () => digestOfLog(engine, name, [...commands, ...shared]);
  }
  return found;
}

/** Regions, non-voting members and given states, which came with engine 5. */
function sinceEngine5(engine: number): Runs {
  const regions = [
    { name: 'East', nodes: [1, 2, 16], roundTrips: [0, 80_000] },
    { name: 'West', nodes: [3, 4, 5, 17], roundTrips: [80_000, 0] },
  ];
  const commands = ['fail-region', 'restore-region', 'cut-off-region'].map((type) => ({ type, region: 'East' }));
  const found: Runs = {};
  for (const name of ['multipaxos', 'raft', 'zab'])
    found[`${name}, regions`] = () => digestOfLog(engine, name, commands, { regions, nonVoting: [2] });
  found['raft, given'] = () => digestOfLog(engine, 'raft', [], { given: { n1: { log: [1, 2] }, n2: { log: [1] } } });
  return found;
}

/** TCP, power cuts and pipelining, which came with engine 6. */
function sinceEngine6(engine: number): Runs {
  const commands = [
    { type: 'network', settings: { loss: { probability: 0.05 } } },
    { type: 'crash', node: 2, power: true },
    { type: 'cut', links: [{ from: 1, to: 3 }] },
    { type: 'restart', node: 2, disk: 'kept' },
    { type: 'mend' },
  ];
  const found: Runs = {};
  for (const name of ['multipaxos', 'raft', 'zab'])
    found[`${name}, tcp`] = () => digestOfLog(engine, name, commands, { transport: 'tcp' });
  found['raft, pipelining'] = () => digestOfLog(engine, 'raft', commands, { config: { maxInflight: 8 } });
  return found;
}

/** Planned stops, the real systems' connections and syncs, and given states of Paxos, which came with engine 7. */
function sinceEngine7(engine: number): Runs {
  const commands = `
  - { at: 2500 ms, type: fault, node: leader, fault: slow-disk, settings: { sync: 40 ms } }
  - { at: 3 s, type: crash, node: follower }
  - { at: 3500 ms, type: restart, node: follower }
  - { at: 4 s, type: crash, node: leader, orderly: true }`;
  const scenarios = {
    'like etcd': `like: etcd\ncommands: ${commands}`,
    'like zookeeper': `like: zookeeper\ncommands: ${commands}`,
    'paxos, given': `protocol: paxos
given:
  n1: { promised: 1.1, accepted: { ballot: 1.1, value: red } }
  n2: { promised: 2.2, accepted: { ballot: 2.2, value: blue } }
commands: [{ at: 0 s, type: propose, node: n3, value: green }]`,
  };
  return runsOfScenarios(engine, scenarios);
}

/** Steps by hand and a step's further violations, which came with engine 8. */
function sinceEngine8(engine: number): Runs {
  const steps = [
    'n1 prepares 1 for red with n1, n2',
    'n1 sends accept to n1, n2',
    'n2 crashes',
    'n2 restarts with an erased disk',
    'n3 prepares 2 for blue with n2, n3',
    'n3 sends accept to n2, n3',
  ];
  return runsOfScenarios(engine, {
    'paxos, trace': `protocol: paxos\ntrace: ${JSON.stringify(steps)}`,
    'raft, trace': 'protocol: raft\ntrace: [n1 times out, deliver pre-vote from n1 to n2]',
  });
}

/** The steps of the replicated logs, which came with engine 9. */
function sinceEngine9(engine: number): Runs {
  const steps = JSON.stringify([
    'n3 is elected by n1, n2',
    'n1 is cut off',
    'n3 is asked to put x = 1',
    'n3 replicates to n2',
    'heal',
    'all talk',
  ]);
  const scenarios = ['multipaxos', 'raft', 'zab'].flatMap((name) => [
    [`${name}, steps of a log`, `protocol: ${name}\ntrace: ${steps}`],
    [`${name}, steps of a log over TCP`, `protocol: ${name}\ntransport: tcp\ntrace: ${steps}`],
  ]);
  return runsOfScenarios(engine, Object.fromEntries(scenarios));
}

/** Steps that cut links, links with several ends and the demo client, which came with engine 10. */
function sinceEngine10(engine: number): Runs {
  const steps = JSON.stringify([
    'n3 is elected by n1, n2',
    'cut n1 -> n3',
    'n3 is asked to put x = 1',
    'all talk',
    'restore all links',
    'all talk',
  ]);
  return runsOfScenarios(engine, {
    'raft, steps that cut': `protocol: raft\ntrace: ${steps}`,
    'raft, steps that cut over TCP': `protocol: raft\ntransport: tcp\ntrace: ${steps}`,
    'paxos, demo client and a lossy member': `protocol: paxos
client: { demo: true }
links: [{ from: n2, both: true, settings: { loss: 30 % } }]
commands: [{ at: 1 s, type: partition, groups: [[n1], [n2, n3]] }]`,
  });
}

/** The adaptive timeout, the client's pace and the variants without phase 1, which came with engine 11. */
function sinceEngine11(engine: number): Runs {
  const rivals = `commands:
  - { at: 0 s, type: propose, node: n1, value: red, slot: 1 }
  - { at: 0 s, type: propose, node: n3, value: blue, slot: 1 }`;
  return runsOfScenarios(engine, {
    'paxos, adaptive timeout': `protocol: paxos
network: { latency: 200-400 ms }
config: { adaptiveTimeout: true, retryAfter: 200 ms }
${rivals}`,
    'paxos, every island at a steady pace': `protocol: paxos
client: { interval: 1 s, steady: true, everyIsland: true }
commands: [{ at: 1 s, type: partition, groups: [[n1], [n2, n3]] }]`,
    'paxos, final votes': `protocol: paxos\nmutant: one-phase-final-votes\n${rivals}`,
    'paxos, changing votes': `protocol: paxos\nmutant: one-phase-changing-votes\n${rivals}`,
  });
}

/** Patient rivals, a crash before a save and a server that joins at once, which came with engine 12. */
function sinceEngine12(engine: number): Runs {
  const steps = JSON.stringify([
    'n1 prepares 1 for red with n1, n2',
    'n2 will crash before its next save',
    'n1 sends accept to n1, n2',
    'n2 restarts',
  ]);
  return runsOfScenarios(engine, {
    'paxos, patient rivals': `protocol: paxos
network: { latency: 200-400 ms }
config: { retryAfter: 200 ms }
commands:
  - { at: 0 s, type: propose, node: n1, value: red, slot: 1 }
  - { at: 0 s, type: propose, node: n2, value: green, slot: 1 }
  - { at: 0 s, type: propose, node: n3, value: blue, slot: 1 }`,
    'paxos, crash before a save': `protocol: paxos\ntrace: ${steps}`,
    'raft, joining at once': `protocol: raft
network: lan
config: { joining: at-once, electionMin: 400 ms, electionMax: 800 ms, heartbeat: 100 ms }
commands: [{ at: 3 s, type: add, node: n4 }]`,
  });
}

function runsOfScenarios(engine: number, scenarios: Readonly<Record<string, string>>): Runs {
  const found: Runs = {};
  for (const [name, text] of Object.entries(scenarios)) {
    const { header } = scenarioRun(parseScenario(`synod: 1\ntitle: Golden\nnodes: 3\n${text}`, name), 9);
    found[name] = () => digestAt(6_000_000, backdated(header, engine));
  }
  return found;
}

function digestOfLog(engine: number, protocol: string, commands: readonly unknown[], start: object = {}): string {
  const config = { load: { pause: 400_000 }, snapshotEvery: 20, clientTimeout: 2_000_000 };
  const header = headerOfEngine(engine, protocolNamed(protocol), { nodes: 5, clients: 2, seed: 9, config, ...start });
  const script = commands.map((command, i) => ({ at: (i + 10) * 900_000, command: commandSchema.parse(command) }));
  return digestAt(40_000_000, { ...header, script });
}

function digestAt(until: number, header: RunHeader): string {
  const cluster = new InlineCluster(header);
  cluster.runUntil(until);
  expect(cluster.scheduler.refused).toEqual([]);
  return cluster.digest;
}
