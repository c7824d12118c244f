/** What the fields of the configuration of Raft mean in a file; config.ts checks them. */
import { loadFields } from '../../../service/client-config.ts';
import type { RaftConfig } from './config.ts';

export const configFields: { readonly [field in Exclude<keyof RaftConfig, 'load'>]: string } & typeof loadFields = {
  heartbeat: 'Time between two heartbeats of a leader, µs.',
  electionMin:
    'A follower that hears from no leader starts an election after a random time: the shortest, µs. A new cluster skips this time before its first election.',
  electionMax: 'The longest, µs.',
  preVote: 'Whether a server asks who would vote for it before it starts an election.',
  checkQuorum:
    'Whether a leader steps down when no majority has answered it for `electionMin`, and a server that hears a leader ignores other candidates.',
  retryAfter: 'An unanswered `append-entries` is sent again after at least this time and at most twice as much, µs.',
  changes: 'How the members change: `single`, one server at a time, or `joint` consensus.',
  followers:
    'What a follower does with a client’s request: `forward` it to the leader, or `refuse` it and name the leader.',
  reads: 'How a `get` is answered: `log`, `quorum` (ReadIndex), `lease` or `local`.',
  clockDrift: 'By what share two clocks may differ. A lease is safe only within it.',
  snapshotEvery: 'Entries between two snapshots; 0: none.',
  snapshotKeep: 'Entries of the log that are kept before a snapshot.',
  clientTimeout: 'How long a client waits for a reply before it asks another server, µs.',
  ...loadFields,
};
