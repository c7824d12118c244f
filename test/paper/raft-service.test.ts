/**
 * Ongaro, *Consensus: Bridging Theory and Practice* (2014): chapter 5 on log compaction, chapter 6 on clients, and
 * section 9.6 on PreVote. Each test says the rule in our own words.
 */
import { describe, expect, it } from 'vitest';
import { raft } from '../../src/protocols/raft/machine/raft.ts';
import {
  BASIC,
  Cluster,
  Server,
  alive,
  append,
  appended,
  committed,
  entry,
  heartbeat,
  members,
  put,
  requestVote,
  sent,
  vote,
} from '../support/raft-server.ts';

const get = { type: 'get', key: 'x' } as const;

describe('Section 5.1, snapshots of a state machine in memory', () => {
  const config = { snapshotEvery: 3, snapshotKeep: 0 };

  /** A cluster in which n3 is down while three entries are committed, and dropped from the logs of the others. */
  function compacted(): Cluster {
    const cluster = new Cluster(3, config);
    cluster.elects(1, 2).connects(1, 2);
    for (const sequence of [1, 2]) {
      cluster.n(1).clientAsks(put('x', `${sequence}`), sequence);
      cluster.connects(1, 2);
    }
    return cluster;
  }

  it('a snapshot has the index and term of its last entry, and the members there; the log before it goes in the same save', () => {
    const n2 = new Server(2, 3, config).takes(1, 1, 1);
    const effects = n2.receives(1, append(2, 2, 1, [entry(2, members(1, 2))], 3));
    const saves = effects.flatMap((effect) => (effect.type === 'save' ? [effect.records] : []));
    expect(saves.at(-1)!.map(({ key }) => key)).toEqual(['snapshot', 'log.1', 'log.2', 'log.3']);
    expect(raft.disk([...n2.disk.values()])).toMatchObject({
      log: {},
      snapshot: { upTo: 3, term: 2, members: 'from entry 3: members n1 n2' },
    });
  });

  it('after a restart, the snapshot comes first, sessions included, and the entry before the log is known by its term', () => {
    const cluster = compacted();
    const n1 = cluster.n(1);
    n1.restarts();
    expect(n1.replica).toMatchObject({ applied: 3, snapshot: 3, database: { entries: [{ value: '2' }] } });
    expect(sent(n1.clientAsks(put('x', '2'), 2), 'response')).toHaveLength(1);
    expect(sent(n1.receives(2, append(2, 3, 1, [entry(2)])), 'appended')).toHaveLength(1);
  });

  it('a follower that needs entries which are gone gets the snapshot instead', () => {
    const cluster = compacted();
    cluster.n(1).fires('retry');
    cluster.n(1).fires('retry');
    cluster.connects();
    expect(cluster.n(3).replica).toMatchObject({ applied: 3, snapshot: 3 });
    expect(cluster.n(3).replica.database).toEqual(cluster.n(1).replica.database);
  });

  it('what follows the last entry of a snapshot in the log stays; a log that has another entry there goes altogether', () => {
    const { config: members, database } = compacted().n(1).state.snapshot!;
    const message = {
      type: 'install-snapshot',
      term: 5,
      index: 2,
      entryTerm: 2,
      config: members,
      database: JSON.stringify(database),
    } as const;
    const same = new Server(3, 3, BASIC).takes(1, 1, 2, 2);
    same.receives(2, message);
    expect(same.terms).toEqual([2]);
    const other = new Server(3, 3, BASIC).takes(1, 1, 1, 1);
    other.receives(2, message);
    expect(other.terms).toEqual([]);
    expect(other.state.last).toBe(2);
  });
});

describe('Section 6.2, finding the leader', () => {
  it('a server that does not lead says who does, or passes the request on', () => {
    const [refuses, forwards] = ['refuse', 'forward'].map((followers) => new Server(2, 3, { followers }));
    for (const server of [refuses!, forwards!]) server.receives(1, heartbeat(1));
    expect(sent(refuses!.clientAsks(get), 'redirect')).toMatchObject([{ message: { leader: 1 } }]);
    expect(sent(forwards!.clientAsks(get), 'request')).toMatchObject([{ to: 1 }]);
  });

  it('a follower forgets the leader when it starts an election, or hears of a later term', () => {
    const [n2, n3] = [2, 3].map((id) => new Server(id, 3, BASIC));
    for (const server of [n2!, n3!]) server.receives(1, heartbeat(1));
    n2!.fires('election');
    n3!.receives(2, requestVote(2));
    expect([n2!, n3!].map(({ replica }) => replica.leader)).toEqual([null, null]);
  });

  it('a leader that no majority answers for an election timeout steps down, so that clients look for another', () => {
    const n1 = new Server(1, 5, { heartbeat: 1_000_000, electionMin: 3_000_000 });
    n1.leads(2, 3);
    n1.fires('heartbeat');
    for (const node of [2, 3]) n1.receives(node, alive(1, 1));
    // One of four others is no majority.
    for (let round = 2; n1.replica.mode === 'leader' && round < 10; round++) {
      n1.fires('heartbeat');
      n1.receives(2, alive(1, round));
    }
    expect(n1.state).toMatchObject({ mode: 'follower', term: 1, leader: null });
  });
});

describe('Section 6.3, sessions', () => {
  it('a command that a client sends again by way of another leader takes effect once, and has the same answer', () => {
    const cluster = new Cluster(3, BASIC);
    cluster.elects(1, 2, 3).connects();
    const swap = { type: 'cas', key: 'x', expected: null, value: 'mine' } as const;
    cluster.n(1).clientAsks(swap);
    cluster.delivers(1, 2).delivers(1, 3);
    // It is in every log, but n1 is gone before it answers.
    cluster.connects(1).elects(2, 3);
    cluster.n(2).clientAsks(swap);
    cluster.connects(2, 3);
    expect(cluster.n(2).terms).toEqual([1, 1, 2, 2]);
    expect(cluster.n(2).replica.applied).toBe(4);
    const answers = cluster.told.filter(({ type }) => type === 'response');
    expect(new Set(answers.map((answer) => JSON.stringify(answer))).size).toBe(1);
    expect(answers[0]).toMatchObject({ result: { type: 'swapped', swapped: true } });
  });
});

describe('Section 6.4, reads without the log', () => {
  const config = { reads: 'quorum' };

  it('the leader first commits an entry of its own term: before that it does not know what is committed', () => {
    const n1 = new Server(1, 3, config);
    n1.leads(2);
    n1.clientAsks(get);
    expect(sent(n1.receives(2, alive(1, 1)), 'response')).toEqual([]);
    expect(sent(n1.receives(2, appended(1, 1)), 'response')).toHaveLength(1);
  });

  it('then it asks a majority whether it still leads, after the read has come, and answers from its own state', () => {
    const n1 = new Server(1, 3, config);
    n1.leads(2);
    n1.receives(2, appended(1, 1));
    n1.fires('heartbeat');
    const early = n1.clientAsks(get);
    // Nobody has answered round 1, which began before the read; so that is waited for, and another begins.
    expect(sent(early, 'response')).toEqual([]);
    const next = n1.receives(2, alive(1, 1));
    expect(sent(next, 'response')).toEqual([]);
    expect(sent(next, 'heartbeat').map(({ message }) => message.round)).toEqual([2, 2]);
    expect(sent(n1.receives(3, alive(1, 2)), 'response')).toMatchObject([
      { message: { result: { type: 'value', value: null } } },
    ]);
    expect(n1.terms).toEqual([1]);
  });

  it('one round is enough for all reads that came before it', () => {
    const n1 = new Server(1, 3, config);
    n1.leads(2);
    n1.receives(2, appended(1, 1));
    n1.fires('heartbeat');
    for (const session of [1, 2, 3])
      n1.receives(16, { type: 'request', client: 16, session, sequence: 1, operation: get, reads: null, hops: 0 });
    n1.receives(2, alive(1, 1));
    expect(sent(n1.receives(2, alive(1, 2)), 'response').map(({ message }) => message.session)).toEqual([1, 2, 3]);
  });

  it('a leader that was deposed without knowing it answers no read', () => {
    const cluster = new Cluster(3, { ...BASIC, ...config });
    cluster.elects(1, 2, 3).connects();
    cluster.elects(2, 3).connects(2, 3);
    cluster.n(2).clientAsks(put('x', 'new'));
    cluster.connects(2, 3);
    expect(cluster.leaders).toEqual([1, 2]);
    cluster.told.length = 0;
    cluster.n(1).clientAsks(get, 2);
    cluster.connects();
    expect(cluster.leaders).toEqual([2]);
    expect(cluster.told).not.toContainEqual(expect.objectContaining({ result: { type: 'value', value: null } }));
  });
});

describe('Section 6.4.1, reads by a lease', () => {
  const config = { reads: 'lease', heartbeat: 200_000, electionMin: 1_000_000, clockDrift: 0.25 };

  function leaseholder(): Server {
    const n1 = new Server(1, 3, config);
    n1.leads(2);
    n1.receives(2, appended(1, 1));
    n1.fires('heartbeat');
    n1.receives(2, alive(1, 1));
    return n1;
  }

  it('when a majority has answered its heartbeat, the leader answers reads at once, for an election timeout', () => {
    const n1 = leaseholder();
    expect(sent(n1.clientAsks(get), 'response')).toHaveLength(1);
    n1.fires('lease/1');
    expect(sent(n1.clientAsks(get, 2), 'response')).toEqual([]);
  });

  it('the time counts from before the heartbeat was sent, and is shorter by what clocks may differ', () => {
    const n1 = new Server(1, 3, config);
    n1.leads(2);
    expect(n1.fires('heartbeat')).toContainEqual({ type: 'setTimer', name: 'lease/1', after: 750_000 });
  });

  it('before it transfers its leadership, the leader gives up its lease', () => {
    const n1 = leaseholder();
    n1.receives(3, appended(1, 1));
    expect(sent(n1.asked({ type: 'transfer', to: 3 }), 'timeout-now')).toHaveLength(1);
    n1.fires('transfer');
    expect(sent(n1.clientAsks(get), 'response')).toEqual([]);
  });

  it('whoever has answered helps nobody else to lead before the time is over, itself included', () => {
    const n2 = new Server(2, 3, config);
    n2.receives(1, heartbeat(1, 1, 0, 1_000_000));
    expect(sent(n2.receives(3, requestVote(2)), 'vote')).toEqual([]);
    const early = n2.asked({ type: 'campaign' });
    expect([...sent(early, 'pre-vote'), ...sent(early, 'request-vote')]).toEqual([]);
    n2.fires('contact');
    expect(sent(n2.receives(3, requestVote(2)), 'vote')).toHaveLength(1);
  });

  it('so no read is stale, though an operator has another server start an election', () => {
    const cluster = new Cluster(3, config);
    cluster.elects(1, 2, 3).connects();
    cluster.n(3).fires('contact');
    // n3 no longer hears n1; n2 does, and has granted the lease.
    cluster.n(1).fires('heartbeat');
    cluster.connects(1, 2);
    cluster.n(2).asked({ type: 'campaign' });
    cluster.connects(2, 3);
    cluster.n(2).clientAsks(put('x', 'new'));
    cluster.connects(2, 3);
    expect(cluster.leaders).toEqual([1]);
    cluster.n(1).clientAsks(get, 2);
    expect(cluster.told.at(-1)).toMatchObject({ type: 'response', result: { value: null } });
  });
});

describe('Section 9.6, PreVote', () => {
  it('a server first asks who would vote for it; until a majority would, its term does not change', () => {
    const n1 = new Server(1, 3);
    expect(sent(n1.fires('election'), 'pre-vote').map(({ to, message }) => [to, message.term])).toEqual([
      [2, 1],
      [3, 1],
    ]);
    expect(n1.replica).toMatchObject({ term: 0, vote: null, mode: 'follower' });
    const effects = n1.receives(2, { type: 'pre-voted', term: 1, epoch: 1, granted: true, own: 0 });
    expect(sent(effects, 'request-vote')).toHaveLength(2);
    expect(n1.replica).toMatchObject({ term: 1, vote: 1, mode: 'candidate' });
    expect(committed(n1.receives(2, vote(1)))).toEqual([]);
  });

  /** n3 is cut off for five election timeouts; then it hears the others again. */
  function rejoined(config: object): Cluster {
    const cluster = new Cluster(3, config);
    cluster.elects(1, 2, 3).connects();
    cluster.n(3).fires('contact');
    for (let i = 0; i < 5; i++) cluster.elects(3);
    cluster.connects(1, 2).n(1).fires('heartbeat');
    cluster.connects(1, 2);
    return cluster.elects(3, 1, 2);
  }

  it('a server that was cut off comes back without a later term, and the leader continues', () => {
    const cluster = rejoined({ checkQuorum: false });
    expect(cluster.leaders).toEqual([1]);
    cluster.n(1).fires('heartbeat');
    cluster.connects();
    expect(cluster.n(3).replica).toMatchObject({ term: 1, leader: 1 });
  });

  it('without it, the term that it brings along ends that of the leader', () => {
    const cluster = rejoined(BASIC);
    expect(cluster.leaders).not.toContain(1);
    expect(cluster.n(1).replica.term).toBe(7);
  });
});
