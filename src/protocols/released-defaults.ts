/** Each protocol's defaults in the released engines. Never change them: saved solutions are graded against them. */

export interface ProtocolDefaults {
  readonly clients: number;
  /** Omits the settings that are derived from the number of nodes. */
  readonly config: object;
}

const LOG_5 = {
  reads: 'log',
  heartbeat: 1_000_000,
  followers: 'forward',
  snapshotEvery: 200,
  snapshotKeep: 50,
  clientTimeout: 6_000_000,
  load: { sessions: 1, pause: 5_000_000, transactions: 40, reads: 40, swaps: 10, keys: 8, hot: 25 },
};

const ELECTION_5 = {
  electionMin: 4_000_000,
  electionMax: 8_000_000,
  preVote: true,
  checkQuorum: true,
  retryAfter: 2_000_000,
  clockDrift: 0.1,
};

export const ENGINE_5_DEFAULTS: { readonly [protocol: string]: ProtocolDefaults } = {
  paxos: {
    clients: 0,
    config: {
      quorum: { type: 'majority' },
      backoff: true,
      nacks: true,
      retryAfter: 2_000_000,
      backoffMin: 200_000,
      backoffMax: 10_000_000,
      learnEvery: 4_000_000,
    },
  },
  multipaxos: {
    clients: 2,
    config: {
      ...LOG_5,
      ...ELECTION_5,
      quorum: { type: 'majority' },
      window: 8,
      tellAtOnce: true,
      lease: 3_000_000,
    },
  },
  raft: { clients: 2, config: { ...LOG_5, ...ELECTION_5, changes: 'single' } },
  zab: {
    clients: 2,
    config: {
      ...LOG_5,
      syncLimit: 4_000_000,
      initLimit: 10_000_000,
      electionWait: 1_000_000,
      voteAgain: 2_000_000,
    },
  },
  twophase: { clients: 0, config: { patience: 2_000_000, refuses: 0 } },
};

const { paxos, raft } = ENGINE_5_DEFAULTS;

export const ENGINE_12_DEFAULTS: { readonly [protocol: string]: ProtocolDefaults } = {
  ...ENGINE_5_DEFAULTS,
  paxos: { ...paxos!, config: { ...paxos!.config, adaptiveTimeout: true } },
  raft: { ...raft!, config: { ...raft!.config, joining: 'catch-up' } },
};
