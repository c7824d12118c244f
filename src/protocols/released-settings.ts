/**
 * The names of the released faults and settings, by their `since`; the first entry has those without one. Only a release
 * adds to this list. Whatever it lacks must name the open engine (src/cluster/setup/additions.ts).
 */

interface ReleasedSettings {
  readonly engine: number;
  /** Names with white space between them, under a protocol's name, `faults`, `client` or `deployment`. */
  readonly added: { readonly [owner: string]: string };
}

export const releasedSettings: readonly ReleasedSettings[] = [
  {
    engine: 3,
    added: {
      faults: `loss loss.probability latency latency.distribution latency.min latency.max latency.mean
        latency.median latency.sigma latency.trace jitter jitter.max duplication duplication.probability
        bandwidth bandwidth.rate bandwidth.queue order order.ordering corruption corruption.share flapping
        flapping.down flapping.period flapping.phase freeze freeze.duration clock clock.rate slow-disk
        slow-disk.sync full-disk full-disk.full lying-disk lying-disk.lies one-way deaf bridge ring knife`,
      paxos: 'roles quorum backoff nacks retryAfter backoffMin backoffMax learnEvery',
      multipaxos: `quorum reads lease clockDrift heartbeat electionMin electionMax window retryAfter tellAtOnce
        followers clientTimeout snapshotEvery snapshotKeep load load.sessions load.pause load.transactions
        load.reads load.swaps load.keys load.hot`,
      raft: `preVote checkQuorum heartbeat electionMin electionMax reads clockDrift changes followers
        clientTimeout retryAfter snapshotEvery snapshotKeep load load.sessions load.pause
        load.transactions load.reads load.swaps load.keys load.hot`,
      zab: `heartbeat syncLimit initLimit electionWait voteAgain reads followers clientTimeout snapshotEvery
        snapshotKeep load load.sessions load.pause load.transactions load.reads load.swaps load.keys
        load.hot`,
      twophase: 'patience refuses',
      program: `command mode firstName clientTimeout load load.sessions load.pause load.transactions load.reads
        load.swaps load.keys load.hot`,
      'program-paxos': 'command mode firstName instances acceptors',
      client: 'enabled interval proposers',
    },
  },
  { engine: 4, added: { faults: 'disconnect disconnect.share', multipaxos: 'checkQuorum preVote' } },
  {
    engine: 5,
    added: {
      multipaxos: 'load.plain',
      raft: 'load.plain',
      zab: 'load.plain',
      program: 'load.plain',
      deployment: 'regions nonVoting',
    },
  },
  { engine: 6, added: { raft: 'maxInflight', deployment: 'presets transport' } },
  {
    engine: 7,
    added: {
      multipaxos: 'load.nearest',
      raft: 'syncMode backendInterval load.nearest',
      zab: 'election syncMode load.nearest',
      program: 'load.nearest',
    },
  },
  { engine: 10, added: { client: 'demo' } },
  { engine: 11, added: { paxos: 'adaptiveTimeout', client: 'steady everyIsland' } },
  { engine: 12, added: { raft: 'joining' } },
];
