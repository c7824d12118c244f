/**
 * Tests the rules of Ongaro, *Consensus: Bridging Theory and Practice* (2014), chapter 4, with his 2015 correction
 * (raft-dev, "bug in single-server membership changes").
 */
import { describe, expect, it } from 'vitest';
import {
  BASIC,
  Cluster,
  Server,
  append,
  appended,
  committed,
  entry,
  heartbeat,
  members,
  put,
  requestVote,
  sent,
} from '../support/protocols/raft-server.ts';

const add = (...nodes: number[]) => ({ type: 'change-members', add: nodes, remove: [] });
const remove = (...nodes: number[]) => ({ type: 'change-members', add: [], remove: nodes });

/** Returns n1 as leader, with its first entry committed and replicated to all. */
function establishedLeader(count: number, config: object = {}): Server {
  const n1 = new Server(1, count, config);
  const others = Array.from({ length: count - 1 }, (_, i) => i + 2);
  n1.leads(...others);
  for (const node of others) n1.receives(node, appended(1, 1));
  return n1;
}

describe('Section 4.1, one server at a time', () => {
  it('a configuration takes effect when appended, so its entry needs a majority of the new members', () => {
    const n1 = establishedLeader(3);
    n1.asked(add(4));
    n1.receives(4, appended(1, 1));
    expect(n1.replica.members).toEqual([1, 2, 3, 4]);
    expect(committed(n1.receives(2, appended(1, 2)))).toEqual([]);
    const effects = n1.receives(4, appended(1, 2));
    expect(committed(effects)).toEqual(['2 members n1 n2 n3 n4']);
    expect(effects).toContainEqual(
      expect.objectContaining({ type: 'reply', reply: expect.objectContaining({ outcome: 'done' }) }),
    );
  });

  it('overwriting a configuration entry restores the previous members', () => {
    const n2 = new Server(2, 3, BASIC);
    n2.receives(1, append(1, 0, 0, [entry(1), entry(1, members(1, 2, 3, 4))]));
    expect(n2.replica.members).toEqual([1, 2, 3, 4]);
    n2.receives(3, append(2, 1, 1, [entry(2)]));
    expect(n2.replica.members).toEqual([1, 2, 3]);
  });

  it('a larger change is split into steps, each committed before the next starts', () => {
    const n1 = establishedLeader(5);
    n1.asked(remove(4, 5));
    expect(n1.replica.members).toEqual([1, 2, 3, 5]);
    n1.receives(2, appended(1, 2));
    expect(n1.replica.members).toEqual([1, 2, 3, 5]);
    n1.receives(3, appended(1, 2));
    expect(n1.replica.members).toEqual([1, 2, 3]);
  });

  it('the leader rejects a membership change while another is in progress', () => {
    const n1 = establishedLeader(3);
    n1.asked(remove(3));
    expect(n1.asked(add(4))).toMatchObject([{ type: 'reply', reply: { outcome: 'retry' } }]);
    n1.receives(2, appended(1, 2));
    expect(n1.asked(add(4))).not.toContainEqual(expect.objectContaining({ type: 'reply' }));
  });

  it('a server answers leaders and candidates that are not in its configuration', () => {
    const n2 = new Server(2, 3, BASIC);
    expect(sent(n2.receives(4, requestVote(1)), 'vote')).toHaveLength(1);
    expect(sent(n2.receives(4, append(1, 0, 0, [entry(1)])), 'appended')).toHaveLength(1);
  });

  /**
   * n1 leads four servers in term 1 and adds n5. Only those two have the entry; with n4 they would be a majority. Then
   * n2, elected in term 2 by n3 and n4, is asked to remove n1, after which n2 and n3 would be a majority.
   */
  function twoChanges(): Cluster {
    const cluster = new Cluster(4, BASIC);
    cluster.elects(1, 2, 3, 4).connects();
    cluster.adds(5);
    cluster.n(1).asked(add(5));
    cluster.connects(1, 5);
    expect(cluster.n(5).replica.members).toEqual([1, 2, 3, 4, 5]);
    cluster.elects(2, 3, 4).n(2).asked(remove(1));
    return cluster;
  }

  it('correction: a leader changes no members before it commits an entry of its own term', () => {
    const cluster = twoChanges();
    cluster.connects(2, 3);
    expect(cluster.n(2).terms).toEqual([1, 2]);
    expect(cluster.n(2).replica.members).toEqual([1, 2, 3, 4]);
    // Since n2 made no change, n1 can safely be elected by a majority of its own configuration.
    cluster.n(1).restarts();
    cluster.elects(1, 4, 5).elects(1, 4, 5).connects(1, 4, 5);
    expect(cluster.n(1).replica).toMatchObject({ mode: 'leader', applied: 3, members: [1, 2, 3, 4, 5] });
  });

  it('correction: after that commit, a server with an older uncommitted change cannot be elected', () => {
    const cluster = twoChanges();
    cluster.connects(2, 3, 4);
    expect(cluster.n(2).replica).toMatchObject({ members: [2, 3, 4], applied: 3 });
    cluster.n(1).restarts();
    for (let attempt = 0; attempt < 3; attempt++) cluster.elects(1, 4, 5);
    expect(cluster.n(1).replica.mode).toBe('candidate');
  });

  it('several servers are added one at a time', () => {
    const n1 = establishedLeader(3);
    n1.asked(add(4, 5));
    for (const node of [4, 5]) n1.receives(node, appended(1, 1));
    expect(n1.replica.members).toEqual([1, 2, 3, 4]);
  });
});

describe('Section 4.2.1, new servers catch up first', () => {
  it('a new server becomes a member only once it has every committed entry', () => {
    const n1 = establishedLeader(3);
    n1.clientAsks(put('x', '1'));
    n1.receives(2, appended(1, 2));
    const [first] = sent(n1.asked(add(4)), 'append-entries');
    expect(first).toMatchObject({ to: 4, message: { prevIndex: 1 } });
    const refusal = { type: 'mismatch', term: 1, diskId: 1, prevIndex: 1, hint: 0 } as const;
    expect(sent(n1.receives(4, refusal), 'append-entries')).toMatchObject([
      { to: 4, message: { prevIndex: 0, entries: { length: 2 } } },
    ]);
    expect(n1.replica.members).toEqual([1, 2, 3]);
    n1.receives(4, appended(1, 2));
    expect(n1.replica.members).toEqual([1, 2, 3, 4]);
  });

  it('the leader aborts the change if the new server does not answer', () => {
    const n1 = establishedLeader(3);
    n1.asked(add(4));
    const replies = Array.from({ length: 10 }, () => n1.fires('retry'))
      .flat()
      .filter(({ type }) => type === 'reply');
    expect(replies).toMatchObject([
      { reply: { outcome: 'retry', text: expect.stringContaining('n4 did not catch up') } },
    ]);
    expect(n1.terms).toEqual([1]);
  });
});

describe('Section 4.2.2, a leader removes itself', () => {
  it('a leader leads until its removal is committed, without counting its own vote', () => {
    const n1 = establishedLeader(3);
    n1.asked(remove(1));
    expect(n1.replica).toMatchObject({ mode: 'leader', members: [2, 3] });
    expect(committed(n1.receives(2, appended(1, 2)))).toEqual([]);
    const effects = n1.receives(3, appended(1, 2));
    expect(committed(effects)).toEqual(['2 members n2 n3']);
    expect(effects).toContainEqual({ type: 'lead', rank: { round: 1, node: 1 }, on: false });
    expect(effects.filter(({ type }) => type === 'reply')).toMatchObject([{ reply: { outcome: 'done' } }]);
    expect(n1.replica.memberStatus).toBe('removed');
    expect(n1.fires('election')).toEqual([]);
  });

  it('a leader removes itself last when several servers are removed', () => {
    const n1 = establishedLeader(4);
    n1.asked(remove(1, 2));
    expect(n1.replica.members).toEqual([1, 3, 4]);
    for (const node of [3, 4]) n1.receives(node, appended(1, 2));
    expect(n1.replica.members).toEqual([3, 4]);
    const effects = [3, 4].flatMap((node) => n1.receives(node, appended(1, 3)));
    expect(effects.filter(({ type }) => type === 'reply')).toMatchObject([{ reply: { outcome: 'done' } }]);
  });

  it('a leader whose removal is uncommitted can be re-elected to finish it', () => {
    const cluster = new Cluster(2, BASIC);
    cluster.elects(1, 2).connects();
    cluster.n(1).asked(remove(1));
    cluster.n(1).restarts();
    // n2 lacks the change, and n1 has the longer log.
    cluster.connects(1).elects(2, 1);
    expect(cluster.leaders).toEqual([]);
    cluster.elects(1, 2).connects();
    expect(cluster.n(2).replica.members).toEqual([2]);
    expect(cluster.n(1).replica.memberStatus).toBe('removed');
  });

  it('a departing leader tells each follower no higher commit index than it has acknowledged', () => {
    const n1 = establishedLeader(4);
    n1.asked(remove(1));
    n1.receives(2, appended(1, 2));
    expect(sent(n1.receives(3, appended(1, 2)), 'heartbeat').map(({ message }) => message.commit)).toEqual([2, 2, 1]);
  });
});

describe('Section 4.2.3, disruptive servers', () => {
  /** n4 leads four servers and removes n1, which misses the change and the heartbeats and starts an election. */
  function disrupted(config: object): Cluster {
    const cluster = new Cluster(4, config);
    cluster.elects(4, 1, 2, 3).connects();
    cluster.n(4).asked(remove(1));
    cluster.connects(2, 3, 4).n(4).fires('heartbeat');
    cluster.connects(2, 3, 4);
    cluster.n(1).fires('contact');
    return cluster.elects(1, 2, 3, 4);
  }

  it('a server in recent contact with a leader neither votes nor adopts a later term', () => {
    const cluster = disrupted({ preVote: false });
    expect(cluster.leaders).toEqual([4]);
    expect(cluster.n(2).replica).toMatchObject({ term: 1, leader: 4 });
  });

  it('without the recent-contact rule, a removed server deposes the leader', () => {
    const cluster = disrupted(BASIC);
    expect(cluster.leaders).toEqual([]);
    expect(cluster.n(4).replica).toMatchObject({ term: 2, mode: 'follower' });
  });

  it('a candidate in a leadership transfer gets votes despite the recent-contact rule', () => {
    const n2 = new Server(2, 3);
    n2.receives(1, heartbeat(1));
    expect(sent(n2.receives(3, requestVote(2)), 'refuse')).toMatchObject([{ message: { term: 1, why: 'leader' } }]);
    expect(sent(n2.receives(3, requestVote(2, 0, 0, true)), 'vote')).toHaveLength(1);
  });
});

describe('Section 4.3, joint consensus', () => {
  const joint = { changes: 'joint' };

  it('a change commits the joint configuration first, then the new one', () => {
    const n1 = establishedLeader(3, joint);
    n1.asked({ type: 'change-members', add: [4, 5], remove: [2, 3] });
    for (const node of [4, 5]) n1.receives(node, appended(1, 1));
    expect(n1.replica.members).toEqual([1, 2, 3, 4, 5]);
    // These acknowledgements are a majority of the new members, but not of the old ones.
    expect(committed([...n1.receives(4, appended(1, 2)), ...n1.receives(5, appended(1, 2))])).toEqual([]);
    expect(committed(n1.receives(3, appended(1, 2)))).toEqual(['2 members n1 n4 n5 and n1 n2 n3']);
    expect(n1.replica.members).toEqual([1, 4, 5]);
    // The old members no longer count.
    expect(committed([...n1.receives(2, appended(1, 3)), ...n1.receives(3, appended(1, 3))])).toEqual([]);
    expect(committed(n1.receives(4, appended(1, 3)))).toEqual(['3 members n1 n4 n5']);
  });

  it('in a joint configuration, a candidate needs a majority of both the old and the new members', () => {
    const n1 = new Server(1, 3, BASIC);
    const both = { ...members(1, 4, 5), old: [1, 2, 3].map((node) => ({ node, diskId: 1 })) } as const;
    n1.receives(2, append(1, 0, 0, [entry(1, both)]));
    n1.fires('election');
    for (const voter of [4, 5]) n1.receives(voter, { type: 'vote', term: 2, diskId: 1 });
    expect(n1.replica.mode).toBe('candidate');
    n1.receives(3, { type: 'vote', term: 2, diskId: 1 });
    expect(n1.replica.mode).toBe('leader');
  });

  it('the next leader finishes a change that its predecessor left in the joint configuration', () => {
    const cluster = new Cluster(3, { ...BASIC, ...joint });
    cluster.elects(1, 2, 3).connects();
    cluster.n(1).asked(remove(3));
    cluster.delivers(1, 2);
    expect(cluster.n(2).replica.members).toEqual([1, 2, 3]);
    expect(cluster.n(2).terms).toEqual([1, 1]);
    cluster.connects(1).elects(2, 1, 3).connects();
    expect(cluster.n(2).replica).toMatchObject({ mode: 'leader', members: [1, 2] });
  });

  it('the old members alone do not commit a joint configuration', () => {
    const n1 = establishedLeader(3, joint);
    n1.asked({ type: 'change-members', add: [4, 5], remove: [2, 3] });
    for (const node of [4, 5]) n1.receives(node, appended(1, 1));
    expect([2, 3].flatMap((node) => committed(n1.receives(node, appended(1, 2))))).toEqual([]);
    expect(committed(n1.receives(4, appended(1, 2)))).toHaveLength(1);
  });
});
