/** The settings that Raft and ZAB share. */
import { oneOf } from '#protocols/kit/config/sample.ts';
import type { ClientConfig } from '#protocols/log-service/client/config.ts';
import { reads, snapshotEvery, snapshotKeep } from '#protocols/log-service/settings.ts';

/** The part of Raft's and ZAB's configuration that their shared code reads. */
export interface LogConfig extends ClientConfig {
  readonly heartbeat: number;
  readonly followers: 'forward' | 'refuse';
  readonly snapshotEvery: number;
  readonly snapshotKeep: number;
}

export const readMode = {
  ...reads,
  tooltip: 'How servers answer a read, unless the client requests another mode.',
} as const;

export const LOG_READ = {
  value: 'log',
  label: 'Log',
  meaning: 'The read goes through the log, like any other operation.',
} as const;

/** @param entries the protocol's word for log entries */
export function snapshotSettings(entries: string) {
  return {
    snapshotEvery: {
      ...snapshotEvery,
      unitName: entries,
      tooltip: `A server takes a snapshot and compacts its log after applying this many ${entries}. 0 disables snapshots.`,
      help: `Number of ${entries} between snapshots; 0 disables snapshots.`,
      sample: oneOf(0, 1, 1, 3, 10),
    },
    snapshotKeep: {
      ...snapshotKeep,
      unitName: entries,
      tooltip: `How many ${entries} stay in the log after a snapshot, so that a slightly lagging follower can catch up without one.`,
      help: `Number of ${entries} kept in the log after a snapshot covers them.`,
      sample: oneOf(0, 0, 0, 1, 6),
    },
  };
}
