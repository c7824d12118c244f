import type { RunHeader } from '#cluster/setup/run.ts';
import { sampleFuzzRun } from '#features/fuzz/fuzz-run.ts';
import { mutantsOf, protocols } from '#protocols/kits.ts';
import { library } from '#scenario/library.ts';
import { breadth } from '#test/support/breadth.ts';
import { randomTraces } from '#test/support/random/random-trace.ts';
import { libraryRun, runOf } from '#test/support/scenarios.ts';
import { closeCalls } from './close-calls.ts';
import { transaction, TRANSACTIONS } from './transaction-runs.ts';
import { createRandom } from '#util/random.ts';
import { drawGivenHeader } from '#test/support/given.ts';
import { givenProtocols } from '#cluster/setup/given.ts';
import { drawSharedSyncs } from '#test/support/random/shared-syncs.ts';

export interface AuditedRun {
  readonly name: string;
  readonly header: RunHeader;
  readonly until: number | null;
  readonly eventsMax: number;
  /** The most events between two checks. By hand, there is also one after each step. */
  readonly strideMax: number;
}

const seeds = (count: number): number[] => Array.from({ length: count }, (_, i) => i + 1);
const put = (value: string): string =>
  `type: request, node: c1, request: { type: operate, operation: put x = ${value}, server: n3 }`;
const scenario = (protocol: string, until: string, commands: readonly string[], servers = 'nodes: 3', config = '') =>
  runOf(`
synod: 1
title: Directed
protocol: ${protocol}
${servers}
clients: 1
seed: 1
network: { latency: 100 ms }
config: { load: { sessions: 0 }${protocol === 'multipaxos' ? ', window: 2' : ''}${config} }
commands: [${commands.map((command) => `{ ${command} }`).join(', ')}]
until: ${until}`);

/**
 * n1 restarts with an erased disk on an island with n2, where it must not count towards a quorum. It rejoins once n3 is
 * reachable again.
 */
const NEW_DISK = [
  `at: 5 s, ${put('red')}`,
  'at: 7 s, type: crash, node: n1',
  'at: 7 s, type: partition, groups: [[n1, n2], [n3, c1]]',
  'at: 8 s, type: restart, node: n1, disk: erased',
  'at: 10 s, type: partition, groups: [[n1, n2, n3, c1]]',
  `at: 25 s, ${put('blue')}`,
];

/** Only n3 stores the value red. n3 is elected again, and red is committed as part of its history. */
const TAKEOVER = [
  'at: 5 s, type: partition, groups: [[n1], [n2], [n3, c1]]',
  `at: 5 s, ${put('red')}`,
  'at: 6 s, type: crash, node: n3',
  'at: 7 s, type: restart, node: n3',
  'at: 15 s, type: partition, groups: [[n1, n2, n3]]',
];

/** Islands of one voter and both non-voting members have three of the five servers, but no quorum. */
const NON_VOTING = [
  `at: 5 s, ${put('red')}`,
  'at: 6 s, type: partition, groups: [[n1, n2, n4, c1], [n3, n5]]',
  `at: 6 s, ${put('blue')}`,
  'at: 8 s, type: partition, groups: [[n1, n3, n4, c1], [n2, n5]]',
  'at: 14 s, type: partition, groups: [[n1, n4, n5, c1], [n2], [n3]]',
  'at: 18 s, type: crash, node: n4',
  'at: 20 s, type: restart, node: n4, disk: erased',
  'at: 22 s, type: partition, groups: [[n1, n2, n3, n4, n5]]',
];

/** n3 bridges two pairs. With one server of each down, it alone has a quorum. Then it fails too. */
const BRIDGE = [
  'at: 4 s, type: cut-pattern, pattern: bridge, nodes: [n3]',
  `at: 5 s, ${put('red')}`,
  'at: 8 s, type: crash, node: n1',
  'at: 8 s, type: crash, node: n5',
  'at: 14 s, type: crash, node: n3',
  'at: 16 s, type: restart, node: n3',
  'at: 17 s, type: mend',
];

const REGIONS = [
  'at: 4 s, type: fail-region, region: America',
  'at: 6 s, type: cut-off-region, region: Asia',
  'at: 8 s, type: add, beside: n3',
  'at: 12 s, type: restore-region',
];

/** A short freeze does not end a longer one. */
const TWO_FREEZES = [
  'at: 1 s, type: fault, node: n1, fault: freeze, settings: { duration: 10 s }',
  'at: 2 s, type: fault, node: n1, fault: freeze, settings: { duration: 1 s }',
];

const NEEDLESS_PRE_VOTES = [1, 2, 3].map(
  (node) => `at: ${6 + node} s, type: request, node: n${node}, request: { type: campaign }`,
);

const slowDisk = (at: string, node: string, sync: string): string =>
  `at: ${at}, type: fault, node: ${node}, fault: slow-disk, settings: { sync: ${sync} }`;

/** Writes share syncs, a follower crashes in one, and then the leader's disk stalls. */
const SHARED_SYNCS = [
  ...['n1', 'n2', 'n3'].map((node) => slowDisk('5 s', node, '900 ms')),
  slowDisk('5 s', 'leader', '400 ms'),
  'at: 5 s, type: configure, config: { load: { sessions: 3, pause: 1 s, transactions: 0 } }',
  'at: 8 s, type: crash, node: follower, point: after-save',
  'at: 10 s, type: restart, node: follower',
  slowDisk('13 s', 'leader', '9 s'),
];

/** Together, these mutants produce every kind of violation message. The long suite uses all mutants. */
const COVERING_MUTANTS = [
  'two-values-at-a-ballot',
  'vote-not-saved',
  'leader-replaces-its-last-entry',
  'operation-nobody-asked-for',
  'committed-by-the-leader-alone',
  'heartbeat-taken-for-match',
  'promise-not-raised-by-vote',
];

const close = { eventsMax: breadth(700, 2000), strideMax: breadth(50, 20) };
const fuzzed = { eventsMax: breadth(1000, 3000), strideMax: 80 };
const directed = { eventsMax: 2000, strideMax: 12 };

export const auditedRuns: readonly AuditedRun[] = [
  ...library().map(({ name }) => ({ ...libraryRun(name), name, ...close })),
  ...closeCalls(breadth(3, 20)),
  ...randomTraces(breadth(3, 20)).map((run) => ({ ...run, ...fuzzed, strideMax: 200 })),
  {
    ...runOf(
      '{ synod: 1, title: Slow, protocol: paxos, nodes: 3, seed: 1, network: { latency: 3 s }, client: {}, until: 120 s }',
    ),
    name: 'paxos, proposers give way on a slow network',
    ...directed,
  },
  { ...scenario('zab', '30 s', TAKEOVER), name: 'zab, takeover', ...directed },
  { ...scenario('raft', '20 s', REGIONS, 'nodes: 3\nregions: three-continents'), name: 'raft, regions', ...directed },
  { ...scenario('raft', '12 s', TWO_FREEZES), name: 'raft, two freezes', ...directed },
  {
    ...scenario('raft', '12 s', NEEDLESS_PRE_VOTES, 'nodes: 3', ', preVote: true'),
    name: 'raft, needless pre-votes',
    ...directed,
  },
  ...Object.entries({ raft: 'group, backendInterval: 100 ms, maxInflight: 8', zab: 'background' }).map(
    ([protocol, mode]) => ({
      ...scenario(protocol, '25 s', SHARED_SYNCS, 'nodes: 3', `, syncMode: ${mode}`),
      name: `${protocol}, shared syncs`,
      ...directed,
      strideMax: breadth(80, 6),
    }),
  ),
  ...givenProtocols.flatMap(({ name, propose }) =>
    // With seed 15, a deposed leader's entry is on its way to a server that will reject it.
    breadth([...seeds(4), 15], seeds(30)).map((seed) => {
      const header = drawGivenHeader(name, createRandom(seed));
      const client = { ...header.client, enabled: propose !== null };
      return {
        header: { ...header, client },
        until: 10_000_000,
        name: `${name}, given ${seed}`,
        eventsMax: 250,
        strideMax: 8,
      };
    }),
  ),
  ...Object.entries(TRANSACTIONS).map(([name, commands]) => ({
    ...transaction(commands),
    name: `twophase, ${name}`,
    ...directed,
  })),
  ...protocols.flatMap(({ name: protocol, membership, syncing }) => [
    ...(membership ? [{ ...scenario(protocol, '30 s', NEW_DISK), name: `${protocol}, new disk`, ...directed }] : []),
    ...(membership
      ? [
          {
            ...scenario(protocol, '35 s', NON_VOTING, 'nodes: 5\nnonVoting: [n1, n4]'),
            name: `${protocol}, non-voting members`,
            ...directed,
          },
        ]
      : []),
    ...(membership
      ? [{ ...scenario(protocol, '22 s', BRIDGE, 'nodes: 5'), name: `${protocol}, bridge`, ...directed }]
      : []),
    ...seeds(breadth(4, 20)).map((seed) => ({
      ...sampleFuzzRun({ protocol, mutant: null }, seed),
      name: `${protocol}, seed ${seed}`,
      ...fuzzed,
    })),
    ...seeds(breadth(protocol === 'twophase' ? 3 : 1, 6)).map((seed) => {
      const { header, until } = sampleFuzzRun({ protocol, mutant: null }, seed);
      const network = { ...header.network, loss: { probability: 0.2 } };
      return {
        header: { ...header, network, transport: 'tcp' },
        until,
        name: `${protocol}, TCP, seed ${seed}`,
        ...fuzzed,
      };
    }),
    ...seeds(syncing === undefined ? 0 : breadth(0, 4)).map((seed) => ({
      ...drawSharedSyncs(protocol, seed),
      name: `${protocol}, shared syncs, seed ${seed}`,
      ...fuzzed,
    })),
    ...mutantsOf(protocol).flatMap(({ name: mutant }) =>
      seeds(breadth(COVERING_MUTANTS.includes(mutant) ? 3 : 0, 3)).map((seed) => ({
        ...sampleFuzzRun({ protocol, mutant }, seed),
        name: `${protocol}, ${mutant}, seed ${seed}`,
        eventsMax: 1200,
        strideMax: 300,
      })),
    ),
  ]),
];
