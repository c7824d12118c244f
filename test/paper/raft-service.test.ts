/**
 * Tests the rules of Ongaro, *Consensus: Bridging Theory and Practice* (2014): chapter 5 (log compaction), chapter 6
 * (clients) and section 9.6 (PreVote).
 */
import { describe, expect, it } from 'vitest';
import { raft } from '#protocols/raft/machine/raft.ts';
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
} from '../support/protocols/raft-server.ts';

const get = { type: 'get', key: 'x' } as const;

describe('Section 5.1, snapshots of a state machine in memory', () => {
  const config = { snapshotEvery: 3, snapshotKeep: 0 };

  /** Returns a cluster that committed and compacted three entries while n3 was unreachable. */
  function compacted(): Cluster {
    const cluster = new Cluster(3, config);
    cluster.elects(1, 2).connects(1, 2);
    for (const sequence of [1, 2]) {
      cluster.n(1).clientAsks(put('x', `${sequence}`), sequence);
      cluster.connects(1, 2);
    }
    return cluster;
  }

  it('a snapshot records its last index, term and members, and is saved atomically with the log truncation', () => {
    const n2 = new Server(2, 3, config).takes(1, 1, 1);
    const effects = n2.receives(1, append(2, 2, 1, [entry(2, members(1, 2))], 3));
    const saves = effects.flatMap((effect) => (effect.type === 'save' ? [effect.records] : []));
    expect(saves.at(-1)!.map(({ key }) => key)).toEqual(['snapshot', 'log.1', 'log.2', 'log.3']);
    expect(raft.disk([...n2.disk.values()])).toMatchObject({
      log: {},
      snapshot: { upTo: 3, term: 2, members: 'from entry 3: members n1 n2' },
    });
  });

  it('a restart restores the snapshot, its sessions and the term of its last entry', () => {
    const cluster = compacted();
    const n1 = cluster.n(1);
    n1.restarts();
    expect(n1.replica).toMatchObject({ applied: 3, snapshot: 3, database: { entries: [{ value: '2' }] } });
    expect(sent(n1.clientAsks(put('x', '2'), 2), 'response')).toHaveLength(1);
    expect(sent(n1.receives(2, append(2, 3, 1, [entry(2)])), 'appended')).toHaveLength(1);
  });

  it('a follower that needs compacted entries receives the snapshot', () => {
    const cluster = compacted();
    cluster.n(1).fires('retry');
    cluster.n(1).fires('retry');
    cluster.connects();
    expect(cluster.n(3).replica).toMatchObject({ applied: 3, snapshot: 3 });
    expect(cluster.n(3).replica.database).toEqual(cluster.n(1).replica.database);
  });

  it('installing a snapshot keeps the log after a matching entry, and discards a conflicting log', () => {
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

  it('a snapshot leaves out an uncommitted membership change', () => {
    const n2 = new Server(2, 3, config).takes(1, 1, 1, 1);
    n2.receives(1, append(1, 3, 1, [entry(1, members(1, 2))], 3));
    expect(n2.state.snapshot).toMatchObject({ upTo: 3, config: { members: { length: 3 } } });
  });

  it('a compacted log still wins an election against a log of an earlier term', () => {
    const n2 = new Server(2, 3, { ...BASIC, ...config }).takes(1, 1, 2);
    n2.receives(1, append(2, 2, 2, [entry(2)], 3));
    expect(sent(n2.receives(3, requestVote(3, 9, 1)), 'refuse')).toMatchObject([{ message: { why: 'log' } }]);
  });
});

describe('Section 6.2, finding the leader', () => {
  it('a follower redirects a client to the leader or forwards the request', () => {
    const [refuses, forwards] = ['refuse', 'forward'].map((followers) => new Server(2, 3, { followers }));
    for (const server of [refuses!, forwards!]) server.receives(1, heartbeat(1));
    expect(sent(refuses!.clientAsks(get), 'redirect')).toMatchObject([{ message: { leader: 1 } }]);
    expect(sent(forwards!.clientAsks(get), 'request')).toMatchObject([{ to: 1 }]);
  });

  it('a follower forgets the leader when it starts an election or sees a later term', () => {
    const [n2, n3] = [2, 3].map((id) => new Server(id, 3, BASIC));
    for (const server of [n2!, n3!]) server.receives(1, heartbeat(1));
    n2!.fires('election');
    n3!.receives(2, requestVote(2));
    expect([n2!, n3!].map(({ replica }) => replica.leader)).toEqual([null, null]);
  });

  it('a leader steps down when no majority answers for an election timeout', () => {
    const n1 = new Server(1, 5, { heartbeat: 1_000_000, electionMin: 3_000_000 });
    n1.leads(2, 3);
    n1.fires('heartbeat');
    for (const node of [2, 3]) n1.receives(node, alive(1, 1));
    // One follower of four is not a majority.
    for (let round = 2; n1.replica.mode === 'leader' && round < 10; round++) {
      n1.fires('heartbeat');
      n1.receives(2, alive(1, round));
    }
    expect(n1.state).toMatchObject({ mode: 'follower', term: 1, leader: null });
  });
});

describe('Section 6.3, sessions', () => {
  it('a command retried at another leader takes effect once and returns the same result', () => {
    const cluster = new Cluster(3, BASIC);
    cluster.elects(1, 2, 3).connects();
    const swap = { type: 'cas', key: 'x', expected: null, value: 'mine' } as const;
    cluster.n(1).clientAsks(swap);
    cluster.delivers(1, 2).delivers(1, 3);
    // Every log has the command, but n1 is cut off before it answers.
    cluster.connects(1).elects(2, 3);
    cluster.n(2).clientAsks(swap);
    cluster.connects(2, 3);
    expect(cluster.n(2).terms).toEqual([1, 1, 2, 2]);
    expect(cluster.n(2).replica.applied).toBe(4);
    const answers = cluster.clientMessages.filter(({ type }) => type === 'response');
    expect(new Set(answers.map((answer) => JSON.stringify(answer))).size).toBe(1);
    expect(answers[0]).toMatchObject({ result: { type: 'swapped', swapped: true } });
  });
});

describe('Section 6.4, reads without the log', () => {
  const config = { reads: 'quorum' };

  it('a new leader answers reads only after it commits an entry of its own term', () => {
    const n1 = new Server(1, 3, config);
    n1.leads(2);
    n1.clientAsks(get);
    expect(sent(n1.receives(2, alive(1, 1)), 'response')).toEqual([]);
    expect(sent(n1.receives(2, appended(1, 1)), 'response')).toHaveLength(1);
  });

  it('a leader answers a read after a majority acknowledges a heartbeat sent after the read', () => {
    const n1 = new Server(1, 3, config);
    n1.leads(2);
    n1.receives(2, appended(1, 1));
    n1.fires('heartbeat');
    const early = n1.clientAsks(get);
    // Round 1 began before the read and is unanswered, so round 2 starts once it completes.
    expect(sent(early, 'response')).toEqual([]);
    const next = n1.receives(2, alive(1, 1));
    expect(sent(next, 'response')).toEqual([]);
    expect(sent(next, 'heartbeat').map(({ message }) => message.round)).toEqual([2, 2]);
    expect(sent(n1.receives(3, alive(1, 2)), 'response')).toMatchObject([
      { message: { result: { type: 'value', value: null } } },
    ]);
    expect(n1.terms).toEqual([1]);
  });

  it('one heartbeat round confirms all reads that arrived before it', () => {
    const n1 = new Server(1, 3, config);
    n1.leads(2);
    n1.receives(2, appended(1, 1));
    n1.fires('heartbeat');
    for (const session of [1, 2, 3])
      n1.receives(16, { type: 'request', client: 16, session, sequence: 1, operation: get, reads: null, hops: 0 });
    n1.receives(2, alive(1, 1));
    expect(sent(n1.receives(2, alive(1, 2)), 'response').map(({ message }) => message.session)).toEqual([1, 2, 3]);
  });

  it('a leader that does not know it was deposed answers no read', () => {
    const cluster = new Cluster(3, { ...BASIC, ...config });
    cluster.elects(1, 2, 3).connects();
    cluster.elects(2, 3).connects(2, 3);
    cluster.n(2).clientAsks(put('x', 'new'));
    cluster.connects(2, 3);
    expect(cluster.leaders).toEqual([1, 2]);
    cluster.clientMessages.length = 0;
    cluster.n(1).clientAsks(get, 2);
    cluster.connects();
    expect(cluster.leaders).toEqual([2]);
    expect(cluster.clientMessages).not.toContainEqual(
      expect.objectContaining({ result: { type: 'value', value: null } }),
    );
  });

  it('a heartbeat reply from an earlier term confirms no read', () => {
    const n1 = new Server(1, 3, config);
    n1.receives(3, { type: 'refuse', term: 1, why: 'term' });
    n1.leads(2);
    n1.receives(2, appended(2, 1));
    n1.clientAsks(get);
    expect([1, 2].map((term) => sent(n1.receives(2, alive(term, 1)), 'response').length)).toEqual([0, 1]);
  });
});

describe('Section 6.4.1, lease reads', () => {
  const config = { reads: 'lease', heartbeat: 200_000, electionMin: 1_000_000, clockDrift: 0.25 };

  function leaseholder(): Server {
    const n1 = new Server(1, 3, config);
    n1.leads(2);
    n1.receives(2, appended(1, 1));
    n1.fires('heartbeat');
    n1.receives(2, alive(1, 1));
    return n1;
  }

  it('a leader answers reads immediately until its lease expires', () => {
    const n1 = leaseholder();
    expect(sent(n1.clientAsks(get), 'response')).toHaveLength(1);
    n1.fires('lease/1');
    expect(sent(n1.clientAsks(get, 2), 'response')).toEqual([]);
  });

  it('a lease starts when the heartbeat is sent and is shortened by the allowed clock drift', () => {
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

  it('a follower that granted a lease neither votes nor campaigns until it expires', () => {
    const n2 = new Server(2, 3, config);
    n2.receives(1, heartbeat(1, 1, 0, 1_000_000));
    expect(sent(n2.receives(3, requestVote(2)), 'vote')).toEqual([]);
    const early = n2.asked({ type: 'campaign' });
    expect([...sent(early, 'pre-vote'), ...sent(early, 'request-vote')]).toEqual([]);
    n2.fires('contact');
    expect(sent(n2.receives(3, requestVote(2)), 'vote')).toHaveLength(1);
  });

  it('a lease read is not stale when an operator forces an election on another server', () => {
    const cluster = new Cluster(3, config);
    cluster.elects(1, 2, 3).connects();
    cluster.n(3).fires('contact');
    // n3 has lost contact with n1; n2 has not, and has granted the lease.
    cluster.n(1).fires('heartbeat');
    cluster.connects(1, 2);
    cluster.n(2).asked({ type: 'campaign' });
    cluster.connects(2, 3);
    cluster.n(2).clientAsks(put('x', 'new'));
    cluster.connects(2, 3);
    expect(cluster.leaders).toEqual([1]);
    cluster.n(1).clientAsks(get, 2);
    expect(cluster.clientMessages.at(-1)).toMatchObject({ type: 'response', result: { value: null } });
  });

  it('neither the election timer nor entries end a lease that a follower has granted', () => {
    const n2 = new Server(2, 3, { ...config, preVote: false });
    n2.receives(1, heartbeat(1, 1, 0, 1_000_000));
    n2.receives(1, append(1, 0, 0, [entry(1)]));
    expect(sent(n2.fires('election'), 'request-vote')).toEqual([]);
    expect(sent(n2.receives(3, requestVote(2, 1, 1)), 'vote')).toEqual([]);
  });
});

describe('Section 9.6, PreVote', () => {
  it('a server increments its term only after a majority grants its pre-vote', () => {
    const n1 = new Server(1, 3);
    expect(sent(n1.fires('election'), 'pre-vote').map(({ to, message }) => [to, message.term])).toEqual([
      [2, 1],
      [3, 1],
    ]);
    expect(n1.replica).toMatchObject({ term: 0, vote: null, mode: 'follower' });
    const effects = n1.receives(2, { type: 'pre-voted', term: 1, diskId: 1, granted: true, own: 0 });
    expect(sent(effects, 'request-vote')).toHaveLength(2);
    expect(n1.replica).toMatchObject({ term: 1, vote: 1, mode: 'candidate' });
    expect(committed(n1.receives(2, vote(1)))).toEqual([]);
  });

  /** n3 is cut off for five election timeouts, then reconnects. */
  function rejoined(config: object): Cluster {
    const cluster = new Cluster(3, config);
    cluster.elects(1, 2, 3).connects();
    cluster.n(3).fires('contact');
    for (let i = 0; i < 5; i++) cluster.elects(3);
    cluster.connects(1, 2).n(1).fires('heartbeat');
    cluster.connects(1, 2);
    return cluster.elects(3, 1, 2);
  }

  it('with PreVote, a rejoining server does not depose the leader', () => {
    const cluster = rejoined({ checkQuorum: false });
    expect(cluster.leaders).toEqual([1]);
    cluster.n(1).fires('heartbeat');
    cluster.connects();
    expect(cluster.n(3).replica).toMatchObject({ term: 1, leader: 1 });
  });

  it("without PreVote, a rejoining server's higher term deposes the leader", () => {
    const cluster = rejoined(BASIC);
    expect(cluster.leaders).not.toContain(1);
    expect(cluster.n(1).replica.term).toBe(7);
  });

  it('a server grants a pre-vote only to an up-to-date log, and only while it hears no leader', () => {
    const n2 = new Server(2, 3).takes(1, 1);
    const isGranted = (last: number) => {
      const effects = n2.receives(3, { type: 'pre-vote', term: 2, diskId: 1, lastIndex: last, lastTerm: last });
      return sent(effects, 'pre-voted')[0]!.message.granted;
    };
    expect(isGranted(1)).toBe(false);
    n2.fires('contact');
    expect([isGranted(0), isGranted(1)]).toEqual([false, true]);
  });

  it('a refused pre-vote does not count', () => {
    const n1 = new Server(1, 3);
    n1.fires('election');
    n1.receives(2, { type: 'pre-voted', term: 1, diskId: 1, granted: false, own: 0 });
    expect(n1.replica.term).toBe(0);
  });

  it('a late pre-vote is no vote', () => {
    const n1 = new Server(1, 3);
    n1.fires('election');
    for (const node of [2, 3]) n1.receives(node, { type: 'pre-voted', term: 1, diskId: 1, granted: true, own: 0 });
    expect(n1.replica.mode).toBe('candidate');
  });
});
