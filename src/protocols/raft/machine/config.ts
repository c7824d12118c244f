/** Raft's settings and operator requests. */
import { DURATION } from '#protocols/kit/config/declaration.ts';
import { between, chance, oneOf } from '#protocols/kit/config/sample.ts';
import { defineSettings, type ConfigOf } from '#protocols/kit/config/table.ts';
import { ENGINE_VERSION } from '#protocols/kit/engine.ts';
import { objectField } from '#protocols/kit/fields.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { sampleLoad, loadSettings } from '#protocols/log-service/client/config.ts';
import { checkLogRequest, serverField, type LogRequest } from '#protocols/log-service/log-request.ts';
import { checkElectionTimeouts, clientTimeout, clockDrift, followers } from '#protocols/log-service/settings.ts';
import { nextInteger, nextItem } from '#util/random.ts';
import { LOG_READ, readMode, snapshotSettings } from '../../log-family/machine/settings.ts';
import { syncMode } from '../../log-family/machine/syncing.ts';

export const raftSettings = defineSettings(
  {
    preVote: {
      type: 'flag',
      default: true,
      group: 'Elections',
      label: 'PreVote',
      extension: true,
      tooltip:
        'A server checks that it could win before it starts an election. Without PreVote, a server returning from a partition can depose a healthy leader.',
      help: 'Whether a server asks who would vote for it before it starts an election.',
      // Mostly off, like checkQuorum, because more goes wrong without them.
      sample: chance(0.15),
    },
    checkQuorum: {
      type: 'flag',
      default: true,
      group: 'Elections',
      label: 'CheckQuorum',
      extension: true,
      tooltip:
        'A leader steps down when it loses contact with a majority, and followers reject candidates while they hear from a leader. Without CheckQuorum, an isolated leader does not step down.',
      help: 'Whether a leader steps down after `electionMin` without replies from a majority, and followers reject candidates while they hear from a leader.',
      sample: chance(0.15),
    },
    heartbeat: {
      ...DURATION,
      default: 1_000_000,
      group: 'Elections',
      label: 'Heartbeat',
      tooltip: 'Interval between the leader’s heartbeats.',
      help: 'Interval between the leader’s heartbeats, µs.',
      sample: (random, { electionMin }) => nextInteger(random, 50_000, Math.floor(electionMin / 2)),
    },
    electionMin: {
      ...DURATION,
      default: 4_000_000,
      group: 'Elections',
      label: 'Shortest election timeout',
      tooltip:
        'The minimum time that a follower waits to hear from a leader before it starts an election. The first election can come sooner: a new cluster has no leader to wait for.',
      help: 'Minimum election timeout, µs. A new cluster skips this wait before its first election.',
      sample: between(150_000, 800_000),
    },
    electionMax: {
      ...DURATION,
      default: 8_000_000,
      group: 'Elections',
      label: 'Longest election timeout',
      tooltip:
        'The maximum time that a follower waits to hear from a leader. Each timeout is random, which makes split votes rare.',
      help: 'Maximum election timeout, µs. Each timeout is drawn at random between the two limits.',
      // A narrow range makes several servers start an election at once.
      sample: (random, { electionMin }) => electionMin + nextItem(random, [60_000, 150_000, electionMin]),
    },
    reads: {
      ...readMode,
      choices: [
        LOG_READ,
        {
          value: 'quorum',
          label: 'ReadIndex',
          meaning: 'The leader sends heartbeats, and answers from its own state once a majority has answered them.',
        },
        {
          value: 'lease',
          label: 'Lease',
          meaning:
            'The leader answers immediately while it holds a lease: a majority has promised not to vote for one election timeout.',
          unsafe: 'Correct only while clocks differ by no more than the clock drift.',
        },
        {
          value: 'local',
          label: 'Local',
          meaning: 'The server that gets the request answers from its own state.',
          unsafe: 'The answer can be stale: a server that is cut off does not know what was committed since.',
        },
      ],
      help: 'How a `get` is answered: `log`, `quorum` (ReadIndex), `lease` or `local`.',
      sample: oneOf('log', 'quorum', 'lease'),
    },
    clockDrift: {
      ...clockDrift,
      help: 'Maximum clock drift, as a fraction. Lease reads are safe only within this limit.',
    },
    changes: {
      type: 'choice',
      default: 'single',
      choices: [
        {
          value: 'single',
          label: 'One at a time',
          meaning: 'Servers join or leave one at a time, so the old and new majorities always overlap.',
        },
        {
          value: 'joint',
          label: 'Joint consensus',
          meaning:
            'Several servers can join or leave at once. During the change, decisions need majorities of both the old and the new members.',
        },
      ],
      group: 'Members',
      label: 'Changes',
      tooltip: 'How the members of the cluster change.',
      help: 'How the members change: `single`, one server at a time, or `joint` consensus.',
      sample: oneOf('single', 'joint'),
    },
    joining: {
      type: 'choice',
      default: 'catch-up',
      since: 12,
      before: 'catch-up',
      choices: [
        {
          value: 'catch-up',
          label: 'After catching up',
          meaning: 'A new server gets the log first, and then its vote, so adding it never costs the quorum.',
        },
        {
          value: 'at-once',
          label: 'At once',
          meaning: 'A new server counts towards the quorum as soon as it is added, even while it is down, as in etcd.',
        },
      ],
      group: 'Members',
      label: 'New servers vote',
      tooltip: 'When a new server begins to count towards the quorum.',
      help: 'When a new server counts towards the quorum: after its `catch-up`, or `at-once`.',
      sample: { never: 'A member that never starts can end all progress.' },
    },
    followers,
    clientTimeout: { ...clientTimeout, sample: between(200_000, 1_000_000) },
    retryAfter: {
      ...DURATION,
      default: 2_000_000,
      group: 'Requests',
      label: 'Retry after',
      tooltip: 'The leader resends unacknowledged entries after one to two times this interval.',
      help: 'Retry interval, µs. An unanswered `append-entries` is resent after one to two intervals.',
      sample: between(50_000, 400_000),
    },
    maxInflight: {
      type: 'integer',
      default: 1,
      since: 6,
      before: 1,
      min: 1,
      max: 4096,
      sliderMax: 512,
      unitName: 'messages',
      group: 'Requests',
      label: 'Appends in flight',
      tooltip:
        'How many unanswered messages with entries the leader may have per follower. Above 1, it pipelines: new entries do not wait for earlier replies.',
      help: 'Maximum number of unanswered `append-entries` per follower. Above 1, the leader pipelines.',
      // Small windows fill up.
      sample: oneOf(1, 2, 3, 8, 512),
    },
    ...snapshotSettings('entries'),
    syncMode: {
      ...syncMode,
      help: 'How a slow disk syncs writes: `serial` or `group`.',
      sample: oneOf('serial', 'group', 'group'),
    },
    backendInterval: {
      ...DURATION,
      min: 0,
      sliderMax: 1_000_000,
      default: 0,
      since: 7,
      before: 0,
      group: 'Slow disks',
      label: 'Database sync interval',
      tooltip:
        'The pause between commits of the database file, as in etcd. Each takes two syncs, and replies wait for it. 0 means that there is no such file.',
      help: 'Pause between commits of the database file, µs; 0 for none.',
      sample: oneOf(0, 10_000, 100_000),
    },
    load: {
      type: 'nested',
      table: loadSettings,
      sample: (random) => ({ ...sampleLoad(random), pause: nextInteger(random, 10_000, 250_000) }),
    },
  },
  {
    validate: (config) => checkElectionTimeouts(config),
    // prettier-ignore
    released: {
      stored: ['reads', 'heartbeat', 'electionMin', 'electionMax', 'preVote', 'checkQuorum', 'retryAfter', 'changes',
        'followers', 'clockDrift', 'snapshotEvery', 'snapshotKeep', 'clientTimeout', 'load'],
      listed: ['load'],
      sampled: {
        first: ['reads', 'electionMin'],
        rest: ['heartbeat', 'electionMax', 'retryAfter', 'clientTimeout', 'preVote', 'checkQuorum', 'changes',
          'followers', 'snapshotEvery', 'snapshotKeep', 'load'],
      },
    },
  },
);

export type RaftConfig = ConfigOf<typeof raftSettings>;

export type RaftRequest =
  | LogRequest<RaftConfig>
  /** Asks the leader to transfer leadership to another server. */
  | { readonly type: 'transfer'; readonly to: NodeId };

/**
 * Validates an operator's request.
 * @throws ProtocolError naming the invalid field.
 */
export function checkRequest(given: unknown, engine = ENGINE_VERSION): RaftRequest {
  const { type } = objectField('request', given, null);
  if (type !== 'transfer') return checkLogRequest(given, engine, raftSettings.check, ['transfer']);
  return { type, to: serverField('request.to', objectField('request', given, ['type', 'to']).to) };
}
