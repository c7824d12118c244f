/** Scenarios of any length, in which something piles up: ballots, terms, entries or waiting messages. */
export interface Workload {
  readonly name: string;
  /** Returns the scenario's text. At length 10, a trace is at its limit. */
  scenario(length: number): string;
}

type Fields = (length: number, servers: readonly string[]) => object;

const SECONDS = 60;
const STEPS = 100;
const LOGS = ['multipaxos', 'raft', 'zab'];

const timed = (length: number, fields: object) => ({ until: `${SECONDS * length} s`, ...fields });
const loadOf = (protocol: string) => (LOGS.includes(protocol) ? {} : { client: {} });
const cutOff = (servers: readonly string[], count: number) => ({
  type: 'partition',
  groups: [servers.slice(0, count), servers.slice(count)],
});

/** Timeouts shorter than a round trip, so that nobody ever wins. */
const HASTY = { heartbeat: '100 ms', electionMin: '600 ms', electionMax: '900 ms', preVote: false };
const DUELS: Record<string, object> = {
  paxos: {
    config: { backoff: false, retryAfter: '700 ms' },
    commands: [
      { at: '0 s', type: 'propose', node: 'n1', value: 'red', slot: 1 },
      { at: '350 ms', type: 'propose', node: 'n5', value: 'blue', slot: 1 },
    ],
  },
  multipaxos: { config: HASTY },
  raft: { config: HASTY },
  zab: { config: { heartbeat: '100 ms', syncLimit: '900 ms', initLimit: '900 ms' } },
  twophase: { config: { patience: '700 ms' }, client: {} },
};

/** Each transaction repeats its outcome until the partition ends, so a steady client causes quadratically many events. */
const TRANSACTIONS = Array.from({ length: 20 }, (_, at) => ({
  at: '5 s',
  type: 'propose',
  node: 'n1',
  value: `v${at}`,
  slot: at + 1,
}));

const rivalOf = (round: number): string => `n${1 + (round % 2)}`;

/** Returns the steps of one round, which leave some messages waiting. */
function roundOf(protocol: string, round: number, servers: readonly string[]): string[] {
  const node = rivalOf(round);
  if (protocol === 'paxos') return [`${node} prepares ${round} with all`, `${node} sends accept to ${node}`];
  if (protocol === 'twophase')
    return [`n1 proposes v${round} in instance ${round}`, 'deliver prepare from n1 to n2', 'deliver yes from n2 to n1'];
  const { leader, followers } = majorityOf(servers);
  const election = round === 1 ? [`${leader} is elected by ${followers}`] : [];
  return [...election, `${leader} is asked to put x = ${round}`, `${leader} replicates to ${followers}`];
}

function electionOf(protocol: string, servers: readonly string[]): string[] {
  const { leader } = majorityOf(servers);
  return [...roundOf(protocol, 1, servers), `${leader} crashes`, `${leader} restarts`];
}

/** A round during which the last server is cut off. Its messages keep waiting. */
function cutRoundOf(protocol: string, round: number, servers: readonly string[]): string[] {
  return [`${servers.at(-1)} is cut off`, ...roundOf(protocol, round, servers), 'heal'];
}

/** A ballot that chooses the value again, with the outcomes that a slide would state. */
function statedRoundOf(round: number): string[] {
  const node = rivalOf(round);
  const phases = [`${node} prepares ${round} for red with all`, `n3 promises ${round}`, `${node} sends accept to all`];
  return [...phases, 'n3 accepts red', 'red is chosen', `red is chosen in ballot ${round}`];
}

/** A note at every fifth step, and as many expectations as a file may have at length 10. */
function remarksOf(length: number) {
  const every = (steps: number) => Array.from({ length: (STEPS * length) / steps }, (_, at) => steps * (at + 1));
  return {
    notes: every(5).map((step) => ({ step, text: `Step ${step}`, ...(step % 10 === 0 && { answers: ['Yes', 'No'] }) })),
    expect: every(10).map((step) => `never instance ${step + STEPS * length} chosen`),
  };
}

/** ZAB elects the server with the highest number. */
function majorityOf(servers: readonly string[]) {
  const half = servers.length >> 1;
  return { leader: servers[half], followers: servers.slice(0, half).join(', ') };
}

function traceOf(length: number, stepsOf: (round: number) => string[]) {
  const trace: string[] = [];
  for (let round = 1; trace.length < STEPS * length; round++) trace.push(...stepsOf(round));
  return { trace: trace.slice(0, STEPS * length) };
}

function kindsOf(protocol: string): Record<string, Fields> {
  return {
    quiet: (length) => timed(length, loadOf(protocol)),
    duel: (length) => timed(length, { network: { latency: '500 ms' }, ...DUELS[protocol] }),
    partition: (length, servers) =>
      timed(length, {
        ...(protocol !== 'twophase' && loadOf(protocol)),
        commands: [
          { at: '5 s', ...cutOff(servers, 2) },
          ...(protocol === 'twophase' ? TRANSACTIONS : []),
          { at: `${0.75 * SECONDS * length} s`, type: 'partition', groups: [servers] },
        ],
      }),
    acts: (length, servers) =>
      timed(length, {
        ...loadOf(protocol),
        commands: Array.from({ length: (SECONDS * length) / 5 - 1 }, (_, at) => ({
          at: `${5 * (at + 1)} s`,
          ...(at % 2 === 0 ? cutOff(servers, 1) : { type: 'partition', groups: [servers] }),
        })),
      }),
    trace: (length, servers) => traceOf(length, (round) => roundOf(protocol, round, servers)),
    cuts: (length, servers) => traceOf(length, (round) => cutRoundOf(protocol, round, servers)),
    backlog: (length, servers) => {
      const { trace } = traceOf(length, (round) => roundOf(protocol, round, servers));
      return { trace: [`${servers.at(-1)} is cut off`, ...trace.slice(0, -3), 'heal', 'all talk'] };
    },
    drops: (length, servers) => {
      const { trace } = traceOf(length, (round) => roundOf(protocol, round, servers));
      return { trace: [...trace.slice(0, -3), `${servers.at(-1)} crashes`, `${servers.at(-1)} restarts`, 'drop all'] };
    },
    ...(protocol === 'paxos' && {
      prepares: (length) => traceOf(length, (round) => [`${rivalOf(round)} prepares ${round} with n3`]),
      lecture: (length) => ({ ...traceOf(length, statedRoundOf), ...remarksOf(length) }),
    }),
    ...(LOGS.includes(protocol) && {
      elections: (length, servers) => traceOf(length, () => electionOf(protocol, servers)),
    }),
  };
}

const SETUPS = {
  plain: { nodes: 5 },
  tcp: { nodes: 5, transport: 'tcp' },
  large: { nodes: 15 },
};

export const workloads: readonly Workload[] = Object.keys(DUELS).flatMap((protocol) =>
  Object.entries(kindsOf(protocol)).flatMap(([kind, fields]) =>
    Object.entries(SETUPS).map(([setup, cluster]) => {
      const name = `${protocol} ${kind} ${setup}`;
      const servers = Array.from({ length: cluster.nodes }, (_, at) => `n${at + 1}`);
      const head = { synod: 1, title: name, protocol, seed: 1, ...cluster };
      return { name, scenario: (length: number) => JSON.stringify({ ...head, ...fields(length, servers) }, null, 1) };
    }),
  ),
);
