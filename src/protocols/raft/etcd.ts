/** etcd 3.5. Its limits are those of `Config.Validate` in server/embed/config.go. */
import type { RealSystem, SystemObjection } from '../kit/system.ts';
import type { RaftConfig } from './machine/config.ts';

const MS = 1000;
const HEARTBEATS_MIN = 5;
const ELECTION_MAX_MS = 50_000;
/** `maxInflightMsgs` in server/etcdserver/raft.go, a constant. */
const MAX_INFLIGHT = 512;

const wholeMs = (us: number): number => Math.round(us / MS);

export const etcd: RealSystem<RaftConfig> = {
  name: 'etcd',
  title: 'etcd',
  meaning: 'Raft over TCP, with the timers and options of etcd.',
  timers: 'etcd',
  beyondTimers: 'talks over TCP and pipelines its entries',
  // Since 3.5.0, the 5 s read timeout of rafthttp has no effect: `NewTimeoutTransport` installs it in `Dial`, which Go
  // ignores beside the `DialContext` of `NewTransport`. Only that dialer's keep-alive closes a silent stream.
  peers: {
    limits: ({ electionMin }) => ({
      // `ServerConfig.PeerDialTimeout`.
      connectTimeout: 1000 * MS + electionMin,
      // etcd sets the idle time. The rest are the defaults of Go 1.24.
      keepAlive: { idle: 30_000 * MS, interval: 15_000 * MS, probes: 9 },
    }),
  },
  reconnectAfter: () => 5_000_000,
  settings: ({ electionMin }) => ({
    preVote: true,
    checkQuorum: true,
    reads: 'quorum',
    followers: 'forward',
    changes: 'single',
    joining: 'at-once',
    maxInflight: MAX_INFLIGHT,
    syncMode: 'group',
    // `defaultBatchInterval` in server/mvcc/backend/backend.go.
    backendInterval: 100 * MS,
    ...(typeof electionMin === 'number' && { electionMax: 2 * electionMin }),
  }),
  native: {
    'heartbeat-interval': { field: 'heartbeat', default: 100, unit: 'milliseconds' },
    'election-timeout': { field: 'electionMin', default: 1000, unit: 'milliseconds' },
    'pre-vote': { field: 'preVote', default: true },
  },
  toNative: ({ heartbeat, electionMin, preVote }) => ({
    'heartbeat-interval': wholeMs(heartbeat),
    'election-timeout': wholeMs(electionMin),
    'pre-vote': preVote,
  }),
  fromNative: (values) => ({
    heartbeat: Number(values['heartbeat-interval']) * MS,
    electionMin: Number(values['election-timeout']) * MS,
    preVote: values['pre-vote'],
  }),
  // The rules for members are `mayAddMember` and `mayRemoveMember` in server/etcdserver/server.go.
  differences: {
    'erased-disk': 'an etcd member with an erased disk exits, and stays down until it is removed and added again',
    'several-non-voters': 'etcd refuses a second learner',
    'non-voter-asked': 'an etcd learner refuses writes and linearizable reads',
    'added-member-absent':
      'etcd counts an added member at once, whereas this one was down or cut off before a leader had added it',
    'added-while-degraded': 'etcd refuses to add a member while a voter is unreachable',
    'added-soon-after-start': 'etcd refuses to add a member within 5 s after another was added or restarted',
    'removal-loses-quorum': 'etcd refuses to remove a healthy member that its quorum needs',
  },
  flags: (config) =>
    Object.entries(etcd.toNative(config))
      .map(([name, value]) => `--${name}=${value}`)
      .join(' '),
  objections({ heartbeat, electionMin, electionMax, checkQuorum, reads, followers, changes, maxInflight }) {
    const found: SystemObjection[] = [];
    const refuse = (why: string) =>
      found.push({
        field: 'electionMin',
        text: `etcd refuses to start with an election timeout ${why}`,
        refuses: true,
      });
    const lack = (field: keyof RaftConfig, text: string) => found.push({ field, text: `etcd ${text}`, refuses: false });
    const round = (field: keyof RaftConfig, text: string) =>
      found.push({ field, text: `etcd ${text}`, refuses: false, isSlight: true });
    // etcd sees only the rounded values of the flags.
    const [interval, timeout] = [wholeMs(heartbeat), wholeMs(electionMin)];
    if (timeout < HEARTBEATS_MIN * interval) refuse(`below five heartbeats (${HEARTBEATS_MIN * interval} ms)`);
    else if (timeout > ELECTION_MAX_MS) refuse('above 50 s');
    else if (timeout % interval !== 0) round('electionMin', 'rounds its election timeout down to whole heartbeats');
    else if (electionMin % MS !== 0) round('electionMin', 'takes its election timeout in whole milliseconds');
    if (heartbeat % MS !== 0) round('heartbeat', 'takes its heartbeat in whole milliseconds');
    if (electionMax !== 2 * electionMin) lack('electionMax', 'always waits between one and two election timeouts');
    if (!checkQuorum) lack('checkQuorum', 'cannot switch CheckQuorum off');
    if (reads === 'log' || reads === 'lease') lack('reads', 'has only ReadIndex and local (serializable) reads');
    if (followers !== 'forward') lack('followers', 'always forwards writes to the leader');
    if (changes !== 'single') lack('changes', 'changes one member at a time');
    if (maxInflight !== MAX_INFLIGHT) lack('maxInflight', `always allows ${MAX_INFLIGHT} messages in flight`);
    return found;
  },
};
