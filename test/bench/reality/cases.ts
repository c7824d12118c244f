/** The set-ups of the reality bench. The real cluster and the prediction are both built from these. */
export const SYSTEMS = ['etcd', 'zookeeper'] as const;
export type System = (typeof SYSTEMS)[number];

export const TITLES = { etcd: 'etcd', zookeeper: 'ZooKeeper' } as const;
export const UNITS = {
  failover: 's',
  recovery: 's',
  outage: 's',
  leaders: 'new leaders',
  latency: 'ms',
  writes: 'writes',
  operations: 'operations',
} as const;

/** A prediction further than this share from the real median is a miss. */
export const TOLERANCE = 0.2;

/** Roles are those before the first step. `follower` and `other` are the two followers with the lowest IDs. */
export type Target = 'leader' | 'follower' | 'other' | 'all';

export type Step =
  /** `stop` is SIGTERM. With `region`, the servers are on three continents, and the target's loses power. */
  | readonly ['kill' | 'stop' | 'start' | 'freeze' | 'region', Target]
  /** `isolate` cuts a server off from everybody. The others drop its packets to, from, or to and from other servers. */
  | readonly ['isolate' | 'mute' | 'deafen' | 'cut', Target]
  | readonly ['disk', Target, syncMs: number]
  | readonly ['wait', seconds: number]
  | readonly ['heal'];

export interface Case {
  readonly title: string;
  /** `failover` and `recovery` last from the last step to the next leader. The others count from the first step. */
  readonly measure: keyof typeof UNITS;
  /** @default both systems */
  readonly only?: System;
  readonly steps: readonly Step[];
  /** How long the cluster is watched after the last step. A new leader ends a failover or recovery sooner. */
  readonly seconds: number;
  readonly servers: number;
  readonly clients: number;
  readonly pauseMs: number;
  /** The share of operations that are reads. The others are writes. */
  readonly reads: number;
  readonly clientTimeoutS: number;
  /** One way. */
  readonly delayMs: number;
  /** The share of packets that are lost after the warm-up. */
  readonly loss: number;
  /** In each system's own terms. @default etcd's defaults, and ZooKeeper's sample configuration */
  readonly timers?: {
    readonly etcd: { readonly 'heartbeat-interval': number; readonly 'election-timeout': number };
    readonly zookeeper: { readonly tickTime: number; readonly syncLimit: number; readonly initLimit: number };
  };
}

const COMMON = { seconds: 30, clientTimeoutS: 10, loss: 0, reads: 0, steps: [] };
const FAILOVER = { ...COMMON, measure: 'failover', servers: 3, clients: 1, pauseMs: 50, delayMs: 1 } as const;
const WRITES = { ...COMMON, measure: 'writes', servers: 5, clients: 4, pauseMs: 1, delayMs: 40 } as const;
const LATENCY = { ...WRITES, measure: 'latency', seconds: 5 } as const;
const STEADY = { ...FAILOVER, measure: 'writes', pauseMs: 200, seconds: 12 } as const;
const DISK = { ...FAILOVER, measure: 'latency', pauseMs: 0, seconds: 12 } as const;

const during = (fault: Step, seconds: number): Step[] => [fault, ['wait', seconds], ['heal']];
const restart = (how: 'kill' | 'stop', target: Target): Step[] => [
  [how, target],
  ['wait', 3],
  ['start', target],
  ['wait', 6],
];

const REJOIN: Case = {
  ...FAILOVER,
  title: 'follower returns after 40 s, leader killed 5 s later',
  steps: [...during(['isolate', 'follower'], 40), ['wait', 5], ['kill', 'leader']],
  pauseMs: 500,
  seconds: 200,
};

const partition = (seconds: number): Case => ({
  ...FAILOVER,
  title: `all links down for ${seconds} s`,
  measure: 'recovery',
  steps: during(['cut', 'all'], seconds),
  clients: 0,
  seconds: 200,
});

const slowDisks = (clients: number): Case => ({
  ...DISK,
  title: `syncs take 200 ms, ${clients === 1 ? 'one writer' : `${clients} writers`}`,
  steps: [['disk', 'all', 200]],
  clients,
});

export const cases: { readonly [name: string]: Case } = {
  kill: { ...FAILOVER, title: 'leader killed', steps: [['kill', 'leader']] },
  freeze: { ...FAILOVER, title: 'leader frozen', steps: [['freeze', 'leader']] },
  cut: { ...FAILOVER, title: 'leader cut off', steps: [['isolate', 'leader']] },
  'short-cut': {
    ...FAILOVER,
    title: 'leader cut off for 2 s',
    measure: 'leaders',
    steps: during(['isolate', 'leader'], 2),
    seconds: 12,
  },
  region: { ...FAILOVER, title: 'leader’s region loses power', steps: [['region', 'leader']], servers: 5 },
  latency: { ...LATENCY, title: 'one client', clients: 1 },
  concurrent: { ...LATENCY, title: 'eight clients', clients: 8 },
  writes: { ...WRITES, title: 'no loss' },
  loss: { ...WRITES, title: '5 % loss', loss: 0.05 },
  timers: {
    ...FAILOVER,
    title: 'leader cut off, other timers',
    steps: [['isolate', 'leader']],
    delayMs: 15,
    timers: {
      etcd: { 'heartbeat-interval': 300, 'election-timeout': 3000 },
      zookeeper: { tickTime: 500, syncLimit: 4, initLimit: 10 },
    },
  },
  far: { ...WRITES, title: 'three servers, 100 ms, 2 % loss', servers: 3, delayMs: 100, loss: 0.02 },
  near: { ...WRITES, title: 'three servers, 10 ms, 10 % loss', servers: 3, delayMs: 10, loss: 0.1 },
  reads: { ...WRITES, title: 'half reads, half writes', measure: 'operations', servers: 3, reads: 0.5, seconds: 15 },
  'kill-five': {
    ...FAILOVER,
    title: 'leader of five killed, 40 ms',
    steps: [['kill', 'leader']],
    servers: 5,
    clients: 4,
    delayMs: 40,
  },
  'cut-five': { ...FAILOVER, title: 'leader of five cut off', steps: [['isolate', 'leader']], servers: 5, clients: 4 },
  stop: { ...FAILOVER, title: 'leader stopped in order', steps: [['stop', 'leader']] },
  'stop-far': { ...FAILOVER, title: 'leader stopped in order, 40 ms', steps: [['stop', 'leader']], delayMs: 40 },
  restart: {
    ...STEADY,
    title: 'leader killed and restarted',
    steps: restart('kill', 'leader'),
    clientTimeoutS: 1,
    seconds: 3,
  },
  'follower-restart': {
    ...STEADY,
    title: 'follower killed and restarted',
    steps: restart('kill', 'follower'),
    seconds: 3,
  },
  rolling: {
    ...STEADY,
    title: 'rolling restart',
    steps: (['follower', 'other', 'leader'] as const).flatMap((target) => restart('stop', target)),
    seconds: 1,
  },
  'follower-cut': { ...STEADY, title: 'follower cut off for 15 s', steps: during(['isolate', 'follower'], 15) },
  mute: { ...FAILOVER, title: 'leader cannot send', steps: [['mute', 'leader']] },
  deaf: { ...FAILOVER, title: 'leader cannot receive', steps: [['deafen', 'leader']] },
  flapping: {
    ...FAILOVER,
    title: 'first leader cut off for 3 s in every 6',
    measure: 'outage',
    steps: [1, 2, 3].flatMap((): Step[] => [...during(['cut', 'leader'], 3), ['wait', 3]]),
    clients: 3,
    pauseMs: 100,
    clientTimeoutS: 0.25,
    seconds: 1,
  },
  'partition-20': partition(20),
  'partition-30': { ...partition(30), servers: 5, clients: 1, pauseMs: 500 },
  'partition-40': partition(40),
  'partition-70': partition(70),
  'partition-130': partition(130),
  'partition-180': { ...partition(180), only: 'etcd' },
  rejoin: REJOIN,
  'rejoin-idle': { ...REJOIN, title: `${REJOIN.title}, no clients`, clients: 0 },
  'disks-1': slowDisks(1),
  'disks-8': slowDisks(8),
  'disks-64': slowDisks(64),
  'follower-disk': { ...STEADY, title: 'follower’s syncs take 3 s', steps: [['disk', 'follower', 3000]] },
  'leader-disk': {
    ...DISK,
    title: 'leader’s syncs take 400 ms',
    only: 'etcd',
    steps: [['disk', 'leader', 400]],
    pauseMs: 200,
  },
  'leader-disk-idle': {
    ...DISK,
    title: 'leader’s syncs take 400 ms, rare writes',
    only: 'etcd',
    steps: [['disk', 'leader', 400]],
    pauseMs: 1000,
  },
  'leader-disk-3': {
    ...DISK,
    title: 'leader’s syncs take 3 s',
    only: 'zookeeper',
    steps: [['disk', 'leader', 3000]],
    pauseMs: 50,
    delayMs: 10,
  },
  'stalled-disk': { ...FAILOVER, title: 'leader’s syncs take 30 s', only: 'etcd', steps: [['disk', 'leader', 30_000]] },
  'stalled-writes': {
    ...STEADY,
    title: 'leader’s syncs take 30 s',
    only: 'zookeeper',
    steps: [['disk', 'leader', 30_000]],
    seconds: 20,
  },
};

export function systemsOf({ only }: Case): readonly System[] {
  return only === undefined ? SYSTEMS : [only];
}

export function endsWithLeader({ measure }: Case): boolean {
  return measure === 'failover' || measure === 'recovery';
}

export function hasRegions({ steps }: Case): boolean {
  return steps.some(([action]) => action === 'region');
}

/** Whether the figure is mostly etcd's random election timeout, and so needs more trials and seeds. */
export function variesWidely({ measure, steps }: Case, system: System): boolean {
  return system === 'etcd' && measure === 'failover' && steps.length === 1;
}

export function isMiss(predicted: number, real: number): boolean {
  return !(Math.abs(predicted - real) <= TOLERANCE * real);
}
