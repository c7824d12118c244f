/** The settings and operator requests of Multi-Paxos. */
import { DURATION } from '#protocols/kit/config/declaration.ts';
import { between, chance, oneOf } from '#protocols/kit/config/sample.ts';
import { defineSettings, type ConfigOf } from '#protocols/kit/config/table.ts';
import { ENGINE_VERSION } from '#protocols/kit/engine.ts';
import { checkQuorum } from '#protocols/kit/votes/quorum.ts';
import { sampleLoad, loadSettings } from '#protocols/log-service/client/config.ts';
import { checkLogRequest, type LogRequest } from '#protocols/log-service/log-request.ts';
import * as shared from '#protocols/log-service/settings.ts';
import { sampleQuorum } from '../../paxos-family/sample-quorum.ts';

export const multipaxosSettings = defineSettings(
  {
    quorum: {
      type: 'custom',
      // Unsafe quorums are allowed on purpose (quorum.ts).
      check: (field, given, _, nodes) => checkQuorum(field, given, nodes, 'acceptor'),
      help: 'Which members are a quorum in each phase.',
      sample: (random, _, nodes) => sampleQuorum(random, nodes),
    },
    reads: {
      ...shared.reads,
      choices: [
        { value: 'log', label: 'Log', meaning: 'The read gets a slot in the log, like any other operation.' },
        {
          value: 'quorum',
          label: 'Quorum',
          meaning:
            'The leader asks a quorum whether it still leads, applies what was chosen by then, and answers from its own state.',
        },
        {
          value: 'lease',
          label: 'Lease',
          meaning:
            'The leader answers at once while it holds a lease: a quorum has promised to follow no other leader.',
          unsafe: 'Correct only while clocks differ by no more than the clock drift.',
        },
        {
          value: 'local',
          label: 'Local',
          meaning: 'The server that gets the request answers from its own state.',
          unsafe: 'The answer can be stale: a server that is cut off does not know what was chosen since.',
        },
      ],
      tooltip: 'How servers answer a read, unless the client asks for another mode.',
      help: 'How a `get` is answered: `log`, `quorum`, `lease` or `local`.',
      sample: oneOf('log', 'quorum', 'lease'),
    },
    lease: {
      ...DURATION,
      default: 3_000_000,
      group: 'Reads',
      label: 'Lease',
      tooltip: 'How long a server promises to follow no other leader, by its own clock.',
      help: 'How long a lease lasts, µs.',
      when: { field: 'reads', is: ['lease'] },
      sample: between(100_000, 400_000),
    },
    clockDrift: {
      ...shared.clockDrift,
      help: 'Maximum clock drift, as a fraction. Leases are safe only within this bound.',
    },
    heartbeat: {
      ...DURATION,
      default: 1_000_000,
      group: 'Leader',
      label: 'Heartbeat',
      tooltip: 'Interval between the leader’s heartbeats.',
      help: 'Interval between the leader’s heartbeats, µs.',
      sample: between(60_000, 300_000),
    },
    electionMin: {
      ...DURATION,
      default: 4_000_000,
      group: 'Leader',
      label: 'Shortest election timeout',
      tooltip:
        'A server that hears from no leader campaigns after a random time: at least this long. The first election can come sooner: a new cluster has no leader to wait for, so it skips this time.',
      help: 'Minimum of the random election timeout, µs. A new cluster skips this time before its first election.',
      sample: between(250_000, 1_200_000),
    },
    electionMax: {
      ...DURATION,
      default: 8_000_000,
      group: 'Leader',
      label: 'Longest election timeout',
      tooltip: 'The longest wait for a leader. The timeout is random, so that two servers rarely campaign at once.',
      help: 'Maximum of the random election timeout, µs.',
      sample: (_, { electionMin }) => 2 * electionMin,
    },
    checkQuorum: {
      type: 'flag',
      default: true,
      since: 4,
      before: false,
      group: 'Leader',
      label: 'Check quorum',
      tooltip:
        'A leader steps down when no quorum has answered it for the shortest election timeout. Off: it keeps leading, although nothing can be chosen.',
      help: 'Whether a leader steps down when no quorum has answered it for `electionMin`.',
      sample: chance(0.4),
    },
    preVote: {
      type: 'flag',
      default: true,
      since: 4,
      before: false,
      group: 'Leader',
      label: 'Pre-vote',
      tooltip:
        'A server campaigns only if a quorum has also lost contact with the leader. Off: any server that does not hear the leader deposes it.',
      help: 'Whether a server campaigns only if a quorum has also lost contact with the leader.',
      // Only the two together guarantee progress in a partial partition.
      sample: (_, sampled) => sampled.checkQuorum,
    },
    // Lamport's α.
    window: {
      type: 'integer',
      default: 8,
      min: 1,
      max: 1_024,
      unitName: 'slots',
      group: 'Log',
      label: 'Window',
      tooltip:
        'Slots that may be in flight at once: nothing is proposed in slot s before slot s − window is applied. A membership change takes effect that many slots later.',
      help: 'Slots that may be in flight at once, 1 to 1,024. A membership change takes effect this many slots later. Fixed for a run.',
      fixed:
        'The window determines when a membership change takes effect, so it is fixed for the whole run. Choose it when you start one.',
      sample: oneOf(1, 2, 4, 8, 16),
    },
    retryAfter: {
      ...DURATION,
      default: 2_000_000,
      group: 'Log',
      label: 'Retry after',
      tooltip: 'Time after which an unanswered prepare, accept or query is sent again.',
      help: 'Time after which an unanswered message is sent again, µs.',
      sample: between(100_000, 600_000),
    },
    tellAtOnce: {
      type: 'flag',
      default: true,
      group: 'Log',
      label: 'Announce chosen slots at once',
      tooltip:
        'The leader announces a slot as soon as it is chosen. Off: with its next message, which saves messages but lets followers lag.',
      help: 'Whether the leader announces a chosen slot at once, or with its next message.',
      sample: chance(0.6),
    },
    followers: shared.followers,
    clientTimeout: { ...shared.clientTimeout, sample: between(300_000, 1_500_000) },
    snapshotEvery: {
      ...shared.snapshotEvery,
      unitName: 'slots',
      tooltip: 'After this many applied slots a server saves a snapshot and drops the log before it. 0: never.',
      help: 'Slots between two snapshots; 0: none.',
      sample: oneOf(0, 1, 4, 15),
    },
    snapshotKeep: {
      ...shared.snapshotKeep,
      unitName: 'slots',
      tooltip: 'Slots kept before the snapshot, so that servers that lag only a little need no snapshot.',
      help: 'Slots of the log that are kept before a snapshot.',
      sample: between(0, 6),
    },
    load: { type: 'nested', table: loadSettings, sample: sampleLoad },
  },
  {
    validate: (config) => shared.checkElectionTimeouts(config),
    // prettier-ignore
    released: {
      stored: ['quorum', 'window', 'heartbeat', 'electionMin', 'electionMax', 'retryAfter', 'tellAtOnce', 'followers',
        'reads', 'lease', 'clockDrift', 'snapshotEvery', 'snapshotKeep', 'clientTimeout', 'load', 'checkQuorum',
        'preVote'],
      listed: ['quorum', 'load'],
      sampled: {
        first: ['reads', 'electionMin', 'checkQuorum'],
        rest: ['heartbeat', 'electionMax', 'retryAfter', 'lease', 'clientTimeout', 'preVote', 'quorum', 'window',
          'tellAtOnce', 'followers', 'snapshotEvery', 'snapshotKeep', 'load'],
      },
      nullable: ['integer'],
    },
  },
);

export type MultiPaxosConfig = ConfigOf<typeof multipaxosSettings>;
export type MultiPaxosRequest = LogRequest<MultiPaxosConfig>;

/** Rejects a change of `window` during a run: servers use it to compute when a membership change takes effect. */
export function whyFixed(before: MultiPaxosConfig, after: MultiPaxosConfig): string | null {
  if (after.window === before.window) return null;
  return `the window stays at ${before.window}: a membership change takes effect that many slots later. To use another window, start a new run`;
}

/**
 * Checks a request.
 * @throws ProtocolError naming the field that is wrong.
 */
export function checkRequest(given: unknown, engine = ENGINE_VERSION): MultiPaxosRequest {
  return checkLogRequest(given, engine, multipaxosSettings.check);
}
