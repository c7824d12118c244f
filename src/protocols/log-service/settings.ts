/** Settings that the replicated logs share. Each protocol adds its own fuzzer draws. */
import { DURATION } from '../kit/config/declaration.ts';
import { oneOf } from '../kit/config/sample.ts';
import { ProtocolError } from '../kit/protocol.ts';

export const followers = {
  type: 'choice',
  default: 'forward',
  choices: [
    { value: 'forward', label: 'Forward', meaning: 'The follower passes the request to the leader.' },
    { value: 'refuse', label: 'Refuse', meaning: 'The follower names the leader, and the client asks that.' },
  ],
  group: 'Requests',
  label: 'Followers',
  tooltip: 'What a follower does with a client’s request.',
  help: 'What a follower does with a client’s request: `forward` it to the leader, or `refuse` it and name the leader.',
  sample: oneOf('forward', 'refuse'),
} as const;

export const clientTimeout = {
  ...DURATION,
  default: 6_000_000,
  group: 'Requests',
  label: 'Client timeout',
  tooltip: 'How long a client waits for a reply before it asks another server, with the same sequence number.',
  help: 'How long a client waits for a reply before it asks another server, µs.',
} as const;

export const clockDrift = {
  type: 'number',
  default: 0.1,
  min: 0,
  max: 0.9,
  sliderMax: 0.5,
  unit: 'share',
  group: 'Reads',
  label: 'Clock drift',
  tooltip: 'The most that two clocks may differ. The leader shortens its lease by this share.',
  when: { field: 'reads', is: ['lease'] },
  sample: oneOf(0, 0.1, 0.3),
} as const;

/** The read mode. Each protocol lists its own modes. The fuzzer never draws `local`, which is not linearizable. */
export const reads = { type: 'choice', default: 'log', group: 'Reads', label: 'Reads use' } as const;

const LOG_POSITIONS = { type: 'integer', min: 0, max: 1_000_000, sliderMax: 10_000, group: 'Snapshots' } as const;

export const snapshotEvery = { ...LOG_POSITIONS, default: 200, label: 'Snapshot every' } as const;
export const snapshotKeep = { ...LOG_POSITIONS, default: 50, label: 'Keep in the log' } as const;

export function checkElectionTimeouts(config: { readonly electionMin: number; readonly electionMax: number }): void {
  if (config.electionMax < config.electionMin)
    throw new ProtocolError(
      'config.electionMax',
      (time) => `must not be below electionMin (${time(config.electionMin)})`,
    );
}

/**
 * Returns a warning if heartbeats are too rare to prevent elections, or `null`.
 * @param limit how long followers wait for the leader, and that setting's name
 */
export function heartbeatCaution(
  heartbeat: number,
  limit: { readonly time: number; readonly name: string },
): { readonly field: string; readonly text: string } | null {
  if (heartbeat < limit.time) return null;
  return {
    field: 'heartbeat',
    text: `is not below the ${limit.name}: followers start elections although their leader is up`,
  };
}
