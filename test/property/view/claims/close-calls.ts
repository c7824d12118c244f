/** Runs in which a quorum is lost, or a rank is overtaken, while a decision is under way. */
import { protocols } from '#protocols/kits.ts';
import { createRandom, nextInteger, nextItem, shuffled } from '#util/random.ts';
import { runOf } from '#test/support/scenarios.ts';

const scenario = (fields: object) =>
  runOf(JSON.stringify({ synod: 1, title: 'Close call', nodes: 5, seed: 1, ...fields }));

const elected = ['n5 is elected by all', 'all talk', 'n5 is asked to put x = 1', 'n5 replicates to n4'];
const OF_LOGS = {
  'a vote outlives its voter': [...elected, 'n4 crashes', 'n1, n2 are cut off', 'n5 replicates to n3'],
  'an overtaken leader': [...elected, 'n4, n5 are cut off', 'n3 is elected by n1, n2', 'heal'],
};

export const CLOSE_TRACES: Record<string, { trace: string[]; [field: string]: unknown }> = {
  'paxos, a beaten ballot': {
    trace: [
      'n1 prepares 1 for X with n1, n2, n3',
      'n5 prepares 2 for Y with n3, n4, n5',
      'n1 sends accept to n1, n2, n3',
      'n5 sends accept to n4, n5',
      'n5 crashes',
      'n3 prepares 3 for Z with n1, n2, n3',
    ],
  },
  'paxos, accepts outlive their proposer': {
    trace: [
      'n1 prepares 1 for red with n1, n2, n3',
      'partition n1, n2, n3 | n4 | n5',
      'n1 sends accept to n1',
      'n1 crashes',
    ],
  },
  'paxos, promises outlive their quorum': {
    config: { quorum: { type: 'counted', phase1: 4, phase2: 2 } },
    trace: ['n1 prepares 1 for red with all', 'partition n1, n2 | n3, n4, n5'],
  },
  'paxos, an ignored report': {
    mutant: 'reported-votes-ignored',
    trace: [
      'n1 prepares 1 for x with all',
      'n1 sends accept to n1',
      'n3 prepares 2 for y with all',
      'n3 sends accept to all',
    ],
  },
  'raft, a lost election': {
    nodes: 3,
    config: { preVote: false },
    trace: ['n1 times out', 'n2 times out', 'n3 times out', 'n2 crashes', 'n1 asks n2 for votes in term 1'],
  },
  'raft, followers in a later term': {
    nodes: 3,
    config: { preVote: false, checkQuorum: false },
    trace: ['n1 is elected by n2, n3', 'n2 times out', 'n3 times out'],
  },
  'twophase, a yes outlives its voter': {
    nodes: 3,
    trace: [
      'n1 proposes red',
      'deliver prepare from n1 to n2, n3',
      'n3 crashes',
      'deliver yes from n2, n3 to n1',
      'n1 crashes',
      'drop all',
    ],
  },
  ...Object.fromEntries(
    ['raft', 'multipaxos', 'zab'].flatMap((protocol) =>
      Object.entries(OF_LOGS).map(([name, trace]) => [`${protocol}, ${name}`, { trace }]),
    ),
  ),
};

export function closeTrace(name: string, steps = Infinity) {
  const { trace, ...fields } = CLOSE_TRACES[name]!;
  return scenario({ protocol: name.split(',')[0], ...fields, trace: trace.slice(0, steps) });
}

/** Faults strike within a few latencies of a request. */
function timed(protocol: string, isLog: boolean, seed: number) {
  const random = createRandom(seed);
  const nodes = ['n1', 'n2', 'n3', 'n4', 'n5'];
  const start = isLog ? 4000 : 0;
  const at = (from: number, to: number): string => `${start + nextInteger(random, from, to)} ms`;
  const fault = () => {
    const [node, ...others] = shuffled(random, nodes);
    return nextItem(random, [
      { type: 'crash', node },
      { type: 'crash', node },
      { type: 'partition', groups: [others.slice(0, 2), [node, ...others.slice(2)]] },
      { type: 'partition', groups: [others.slice(0, 2), others.slice(2), [node]] },
      { type: 'cut', links: others.map((from) => ({ from, to: node })) },
    ]);
  };
  const requests = isLog
    ? [
        { at: at(0, 0), type: 'request', node: 'c1', request: { type: 'operate', operation: 'put x = 1' } },
        ...(seed % 5 === 0 ? [{ at: at(100, 250), type: 'crash', node: 'leader' }] : []),
        { at: at(0, 900), type: 'request', node: nextItem(random, nodes), request: { type: 'campaign' } },
      ]
    : [
        { at: at(0, 0), type: 'propose', node: 'n1', value: 'red' },
        ...(protocol === 'paxos' ? [{ at: at(0, 400), type: 'propose', node: 'n5', value: 'blue', slot: 1 }] : []),
      ];
  const isFlexible = protocol.endsWith('paxos') && seed % 3 === 0;
  const [first, last] = protocol === 'twophase' ? [100, 400] : isLog && seed % 5 === 0 ? [900, 1900] : [200, 600];
  return scenario({
    protocol,
    seed,
    ...(seed % 4 === 0 && { transport: 'tcp' }),
    network: { latency: { distribution: 'uniform', min: '30 ms', max: '200 ms' } },
    config: {
      ...(isLog && { load: { sessions: 0 } }),
      ...(isFlexible && { quorum: { type: 'counted', phase1: 4, phase2: 2 } }),
    },
    commands: [...requests, ...[1, 2, 3].map(() => ({ at: at(first, last), ...fault() }))],
    until: at(last + 700, last + 700),
  });
}

export function closeCalls(seeds: number) {
  return [
    ...Object.keys(CLOSE_TRACES).map((name) => ({ ...closeTrace(name), name, eventsMax: 2000, strideMax: 2000 })),
    ...protocols.flatMap(({ name, leaders }) =>
      Array.from({ length: seeds }, (_, at) => ({
        ...timed(name, leaders, at + 1),
        name: `${name}, close call ${at + 1}`,
        eventsMax: 1000,
        strideMax: leaders ? 16 : 6,
      })),
    ),
  ];
}
