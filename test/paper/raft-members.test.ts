/**
 * Ongaro, *Consensus: Bridging Theory and Practice* (2014), chapter 4, on changes of members, with the correction that
 * he published in 2015 (raft-dev, "bug in single-server membership changes"). Each test says the rule in our own words.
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
} from '../support/raft-server.ts';

const add = (...nodes: number[]) => ({ type: 'change-members', add: nodes, remove: [] });
const remove = (...nodes: number[]) => ({ type: 'change-members', add: [], remove: nodes });

/** n1 leads, and has committed an entry of its term, which all have. */
function led(count: number, config: object = {}): Server {
  const n1 = new Server(1, count, config);
  const others = Array.from({ length: count - 1 }, (_, i) => i + 2);
  n1.leads(...others);
  for (const node of others) n1.receives(node, appended(1, 1));
  return n1;
}

describe('Section 4.1, one server at a time', () => {
  it('a configuration holds as soon as it is in the log: the entry itself needs a majority of the new members', () => {
    const n1 = led(3);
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

  it('when the entry is overwritten, the members are again those before it', () => {
    const n2 = new Server(2, 3, BASIC);
    n2.receives(1, append(1, 0, 0, [entry(1), entry(1, members(1, 2, 3, 4))]));
    expect(n2.replica.members).toEqual([1, 2, 3, 4]);
    n2.receives(3, append(2, 1, 1, [entry(2)]));
    expect(n2.replica.members).toEqual([1, 2, 3]);
  });

  it('a larger change goes step by step, each committed before the next starts', () => {
    const n1 = led(5);
    n1.asked(remove(4, 5));
    expect(n1.replica.members).toEqual([1, 2, 3, 5]);
    n1.receives(2, appended(1, 2));
    expect(n1.replica.members).toEqual([1, 2, 3, 5]);
    n1.receives(3, appended(1, 2));
    expect(n1.replica.members).toEqual([1, 2, 3]);
  });

  it('while one change is in progress, the leader takes no other', () => {
    const n1 = led(3);
    n1.asked(remove(3));
    expect(n1.asked(add(4))).toMatchObject([{ type: 'reply', reply: { outcome: 'retry' } }]);
    n1.receives(2, appended(1, 2));
    expect(n1.asked(add(4))).not.toContainEqual(expect.objectContaining({ type: 'reply' }));
  });

  it('the configuration of whoever asks is what counts: others answer leaders and candidates they do not know', () => {
    const n2 = new Server(2, 3, BASIC);
    expect(sent(n2.receives(4, requestVote(1)), 'vote')).toHaveLength(1);
    expect(sent(n2.receives(4, append(1, 0, 0, [entry(1)])), 'appended')).toHaveLength(1);
  });

  /**
   * Four servers. n1 leads in term 1 and adds n5; only those two hear of it, and would be a majority with n4. Then n2
   * leads in term 2, elected by n3 and n4, and is asked to remove n1: only n2, n3 and n4 would be left, of whom n2 and
   * n3 are a majority.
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

  it('correction: a leader changes nothing before an entry of its own term is committed …', () => {
    const cluster = twoChanges();
    cluster.connects(2, 3);
    expect(cluster.n(2).terms).toEqual([1, 2]);
    expect(cluster.n(2).replica.members).toEqual([1, 2, 3, 4]);
    // So it does no harm that n1 can be elected by a majority of the members that it knows.
    cluster.n(1).restarts();
    cluster.elects(1, 4, 5).elects(1, 4, 5).connects(1, 4, 5);
    expect(cluster.n(1).replica).toMatchObject({ mode: 'leader', applied: 3, members: [1, 2, 3, 4, 5] });
  });

  it('… and when it is, nobody can lead any more who goes by a change that was not', () => {
    const cluster = twoChanges();
    cluster.connects(2, 3, 4);
    expect(cluster.n(2).replica).toMatchObject({ members: [2, 3, 4], applied: 3 });
    cluster.n(1).restarts();
    for (let attempt = 0; attempt < 3; attempt++) cluster.elects(1, 4, 5);
    expect(cluster.n(1).replica.mode).toBe('candidate');
  });
});

describe('Section 4.2.1, new servers catch up first', () => {
  it('a new server gets the log, and has no vote before it has all that is committed', () => {
    const n1 = led(3);
    n1.clientAsks(put('x', '1'));
    n1.receives(2, appended(1, 2));
    const [first] = sent(n1.asked(add(4)), 'append-entries');
    expect(first).toMatchObject({ to: 4, message: { prevIndex: 1 } });
    const refusal = { type: 'mismatch', term: 1, epoch: 1, prevIndex: 1, hint: 0 } as const;
    expect(sent(n1.receives(4, refusal), 'append-entries')).toMatchObject([
      { to: 4, message: { prevIndex: 0, entries: { length: 2 } } },
    ]);
    expect(n1.replica.members).toEqual([1, 2, 3]);
    n1.receives(4, appended(1, 2));
    expect(n1.replica.members).toEqual([1, 2, 3, 4]);
  });

  it('the change is given up if the new server does not answer', () => {
    const n1 = led(3);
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
  it('the leader leads until that is committed, and does not count itself', () => {
    const n1 = led(3);
    n1.asked(remove(1));
    expect(n1.replica).toMatchObject({ mode: 'leader', members: [2, 3] });
    expect(committed(n1.receives(2, appended(1, 2)))).toEqual([]);
    const effects = n1.receives(3, appended(1, 2));
    expect(committed(effects)).toEqual(['2 members n2 n3']);
    expect(effects).toContainEqual({ type: 'lead', rank: { round: 1, node: 1 }, on: false });
    expect(effects.filter(({ type }) => type === 'reply')).toMatchObject([{ reply: { outcome: 'done' } }]);
    expect(n1.replica.standing).toBe('removed');
    expect(n1.fires('election')).toEqual([]);
  });

  it('of several that are to be removed, it is the last', () => {
    const n1 = led(4);
    n1.asked(remove(1, 2));
    expect(n1.replica.members).toEqual([1, 3, 4]);
    for (const node of [3, 4]) n1.receives(node, appended(1, 2));
    expect(n1.replica.members).toEqual([3, 4]);
    const effects = [3, 4].flatMap((node) => n1.receives(node, appended(1, 3)));
    expect(effects.filter(({ type }) => type === 'reply')).toMatchObject([{ reply: { outcome: 'done' } }]);
  });

  it('until then it may have to lead again: of two servers, the other cannot without its vote', () => {
    const cluster = new Cluster(2, BASIC);
    cluster.elects(1, 2).connects();
    cluster.n(1).asked(remove(1));
    cluster.n(1).restarts();
    // n2 has not heard of the change, and n1 has the longer log.
    cluster.connects(1).elects(2, 1);
    expect(cluster.leaders).toEqual([]);
    cluster.elects(1, 2).connects();
    expect(cluster.n(2).replica.members).toEqual([2]);
    expect(cluster.n(1).replica.standing).toBe('removed');
  });
});

describe('Section 4.2.3, disruptive servers', () => {
  /** n4 leads four servers and removes n1; n1 does not hear of that, nor of n4, and starts an election. */
  function disrupted(config: object): Cluster {
    const cluster = new Cluster(4, config);
    cluster.elects(4, 1, 2, 3).connects();
    cluster.n(4).asked(remove(1));
    cluster.connects(2, 3, 4).n(4).fires('heartbeat');
    cluster.connects(2, 3, 4);
    cluster.n(1).fires('contact');
    return cluster.elects(1, 2, 3, 4);
  }

  it('a server that heard a leader within the shortest election timeout neither votes nor takes over a later term', () => {
    const cluster = disrupted({ preVote: false });
    expect(cluster.leaders).toEqual([4]);
    expect(cluster.n(2).replica).toMatchObject({ term: 1, leader: 4 });
  });

  it('without that rule, a removed server deposes the leader', () => {
    const cluster = disrupted(BASIC);
    expect(cluster.leaders).toEqual([]);
    expect(cluster.n(4).replica).toMatchObject({ term: 2, mode: 'follower' });
  });

  it('a candidate that the leader has asked to take over gets votes all the same', () => {
    const n2 = new Server(2, 3);
    n2.receives(1, heartbeat(1));
    expect(sent(n2.receives(3, requestVote(2)), 'refuse')).toMatchObject([{ message: { term: 1, why: 'leader' } }]);
    expect(sent(n2.receives(3, requestVote(2, 0, 0, true)), 'vote')).toHaveLength(1);
  });
});

describe('Section 4.3, joint consensus', () => {
  const joint = { changes: 'joint' };

  it('any change takes two entries: both groups together, and when that is committed, the new one alone', () => {
    const n1 = led(3, joint);
    n1.asked({ type: 'change-members', add: [4, 5], remove: [2, 3] });
    for (const node of [4, 5]) n1.receives(node, appended(1, 1));
    expect(n1.replica.members).toEqual([1, 2, 3, 4, 5]);
    // A majority of the new members, but not of the old ones.
    expect(committed([...n1.receives(4, appended(1, 2)), ...n1.receives(5, appended(1, 2))])).toEqual([]);
    expect(committed(n1.receives(3, appended(1, 2)))).toEqual(['2 members n1 n4 n5 and n1 n2 n3']);
    expect(n1.replica.members).toEqual([1, 4, 5]);
    // Now the old ones count no longer.
    expect(committed([...n1.receives(2, appended(1, 3)), ...n1.receives(3, appended(1, 3))])).toEqual([]);
    expect(committed(n1.receives(4, appended(1, 3)))).toEqual(['3 members n1 n4 n5']);
  });

  it('a candidate needs a majority of both, too', () => {
    const n1 = new Server(1, 3, BASIC);
    const both = { ...members(1, 4, 5), old: [1, 2, 3].map((node) => ({ node, epoch: 1 })) } as const;
    n1.receives(2, append(1, 0, 0, [entry(1, both)]));
    n1.fires('election');
    for (const voter of [4, 5]) n1.receives(voter, { type: 'vote', term: 2, epoch: 1 });
    expect(n1.replica.mode).toBe('candidate');
    n1.receives(3, { type: 'vote', term: 2, epoch: 1 });
    expect(n1.replica.mode).toBe('leader');
  });

  it('if the leader fails in between, the next one finishes the change', () => {
    const cluster = new Cluster(3, { ...BASIC, ...joint });
    cluster.elects(1, 2, 3).connects();
    cluster.n(1).asked(remove(3));
    cluster.delivers(1, 2);
    expect(cluster.n(2).replica.members).toEqual([1, 2, 3]);
    expect(cluster.n(2).terms).toEqual([1, 1]);
    cluster.connects(1).elects(2, 1, 3).connects();
    expect(cluster.n(2).replica).toMatchObject({ mode: 'leader', members: [1, 2] });
  });
});
