/** What the fields of the configuration of ZAB mean in a file; config.ts checks them. */
import { loadFields } from '../../../service/client-config.ts';
import type { ZabConfig } from './config.ts';

export const configFields: { readonly [field in Exclude<keyof ZabConfig, 'load'>]: string } & typeof loadFields = {
  heartbeat: 'Time between two pings of a leader, µs.',
  syncLimit: 'How long a follower waits for a word of its leader, and a leader for a quorum of followers, µs.',
  initLimit: 'How long discovery and synchronization may take, µs.',
  electionWait: 'How long a server waits for a better choice when a quorum agrees on a leader, µs.',
  voteAgain: 'A server that looks for a leader repeats its vote after a random time: the longest, µs.',
  followers:
    'What a follower does with a client’s request: `forward` it to the leader, or `refuse` it and name the leader.',
  reads: 'How a `get` is answered: `log`, `quorum` or `local`.',
  snapshotEvery: 'Transactions between two snapshots; 0: none.',
  snapshotKeep: 'Transactions of the log that are kept before a snapshot.',
  clientTimeout: 'How long a client waits for a reply before it asks another server, µs.',
  ...loadFields,
};
