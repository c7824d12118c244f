/** ZAB's settings and operator requests. */
import { DURATION } from '#protocols/kit/config/declaration.ts';
import { between, oneOf } from '#protocols/kit/config/sample.ts';
import { defineSettings, type ConfigOf } from '#protocols/kit/config/table.ts';
import { ENGINE_VERSION } from '#protocols/kit/engine.ts';
import { sampleLoad, loadSettings } from '#protocols/log-service/client/config.ts';
import { checkLogRequest, type LogRequest } from '#protocols/log-service/log-request.ts';
import { clientTimeout, followers } from '#protocols/log-service/settings.ts';
import { nextInteger } from '#util/random.ts';
import { LOG_READ, readMode, snapshotSettings } from '../../log-family/machine/settings.ts';
import { syncMode } from '../../log-family/machine/syncing.ts';

export const zabSettings = defineSettings(
  {
    heartbeat: {
      ...DURATION,
      default: 1_000_000,
      group: 'Elections',
      label: 'Ping',
      tooltip: 'Interval between the leader’s pings.',
      help: 'Interval between the leader’s pings, µs.',
      sample: (random, { syncLimit }) => nextInteger(random, Math.floor(syncLimit / 3), Math.floor(syncLimit / 2)),
    },
    syncLimit: {
      ...DURATION,
      default: 4_000_000,
      group: 'Elections',
      label: 'Sync limit',
      tooltip:
        'A follower starts an election if its leader is silent for this long. So does a leader that hears from no quorum.',
      help: 'How long a follower waits to hear from its leader, and a leader from a quorum, µs.',
      sample: between(300_000, 1_500_000),
    },
    initLimit: {
      ...DURATION,
      default: 10_000_000,
      group: 'Elections',
      label: 'Init limit',
      tooltip:
        'The time limit for discovery and synchronization. A server that has not finished by then starts a new election.',
      help: 'How long discovery and synchronization may take, µs.',
      // Quick elections let several leaders follow one another while a deposed one still believes that it leads.
      sample: between(150_000, 600_000),
    },
    electionWait: {
      ...DURATION,
      default: 1_000_000,
      group: 'Elections',
      label: 'Wait for a better vote',
      tooltip: 'How long a server waits for a better candidate once a quorum agrees on one.',
      help: 'How long a server waits for a better candidate once a quorum agrees on one, µs.',
      sample: between(5_000, 20_000),
    },
    voteAgain: {
      ...DURATION,
      default: 2_000_000,
      group: 'Elections',
      label: 'Vote again after',
      tooltip: 'During an election, a server resends its vote after a random delay of at most this long.',
      help: 'Maximum interval before a server resends its vote during an election, µs.',
      sample: between(30_000, 100_000),
    },
    election: {
      type: 'choice',
      since: 7,
      default: 'prompt',
      before: 'prompt',
      group: 'Elections',
      label: 'Election',
      choices: [
        {
          value: 'prompt',
          label: 'Prompt',
          meaning: 'Every vote counts at once, and a follower waits for its leader.',
        },
        {
          value: 'zookeeper',
          label: 'ZooKeeper’s',
          meaning:
            'Servers repeat votes ever more slowly, overlook them during the last wait, and leave a leader that is not ready.',
        },
      ],
      tooltip: 'How an election copes with late votes.',
      help: '`prompt`, or `zookeeper`, where late votes can cost an `initLimit`.',
      sample: oneOf('prompt', 'zookeeper'),
    },
    reads: {
      ...readMode,
      // ZooKeeper has no lease reads.
      choices: [
        LOG_READ,
        {
          value: 'quorum',
          label: 'Quorum',
          meaning: 'The leader pings its followers, and answers from its own state once a quorum has answered.',
        },
        {
          value: 'local',
          label: 'Local',
          meaning: 'The server that gets the request answers from its own state, as ZooKeeper does.',
          unsafe: 'The answer can be stale: a follower that lags does not know what was committed since.',
        },
      ],
      help: 'How a `get` is answered: `log`, `quorum` or `local`.',
      sample: oneOf('log', 'log', 'quorum'),
    },
    followers,
    clientTimeout: { ...clientTimeout, sample: between(200_000, 1_000_000) },
    ...snapshotSettings('transactions'),
    syncMode: {
      ...syncMode,
      choices: [
        ...syncMode.choices,
        {
          value: 'background',
          label: 'Background',
          meaning: 'Writes share syncs, and the server keeps working. Followers can commit without the leader’s disk.',
        },
      ],
      help: 'How a slow disk syncs writes: `serial`, `group` or `background`.',
      sample: oneOf('serial', 'group', 'background', 'background'),
    },
    load: {
      type: 'nested',
      table: loadSettings,
      // Many writes, so that an isolated leader has some that no other server has.
      sample: (random) => ({
        ...sampleLoad(random),
        reads: nextInteger(random, 5, 40),
        swaps: 10,
        pause: nextInteger(random, 10_000, 250_000),
      }),
    },
  },
  {
    // prettier-ignore
    released: {
      stored: ['reads', 'heartbeat', 'syncLimit', 'initLimit', 'electionWait', 'voteAgain', 'followers',
        'snapshotEvery', 'snapshotKeep', 'clientTimeout', 'load'],
      listed: ['load'],
      sampled: {
        first: ['syncLimit'],
        rest: ['heartbeat', 'initLimit', 'electionWait', 'voteAgain', 'clientTimeout', 'followers', 'reads',
          'snapshotEvery', 'snapshotKeep', 'load'],
      },
    },
  },
);

export type ZabConfig = ConfigOf<typeof zabSettings>;
export type ZabRequest = LogRequest<ZabConfig>;

/**
 * Validates an operator's request.
 * @throws ProtocolError naming the invalid field.
 */
export function checkRequest(given: unknown, engine = ENGINE_VERSION): ZabRequest {
  return checkLogRequest(given, engine, zabSettings.check);
}
