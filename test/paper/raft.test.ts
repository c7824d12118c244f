/**
 * Tests the rules of Ongaro, *Consensus: Bridging Theory and Practice* (2014), chapter 3, and figures 7 and 8 of Ongaro
 * and Ousterhout, *In Search of an Understandable Consensus Algorithm* (2014).
 */
import { describe, expect, it } from 'vitest';
import { ENTRIES_MAX } from '#protocols/raft/machine/messages.ts';
import {
  BASIC,
  Cluster,
  Server,
  append,
  appended,
  committed,
  entry,
  heartbeat,
  put,
  requestVote,
  savedBefore,
  sent,
  vote,
} from '../support/protocols/raft-server.ts';

describe('Section 3.3, terms', () => {
  it('a leader or candidate that sees a later term adopts it and becomes a follower', () => {
    for (const leads of [true, false]) {
      const n1 = new Server(1, 3, BASIC);
      if (leads) n1.leads(2);
      else n1.fires('election');
      n1.receives(3, { type: 'refuse', term: 7, why: 'term' });
      expect(n1.replica).toMatchObject({ term: 7, mode: 'follower', vote: null });
    }
  });

  it('a request from an earlier term is refused and changes nothing', () => {
    const n1 = new Server(1, 3).takes(2, 1, 3);
    for (const message of [append(2, 0, 0, [entry(2)]), heartbeat(2), requestVote(2, 9, 2)]) {
      expect(sent(n1.receives(3, message), 'refuse')).toEqual([
        { to: 3, message: { type: 'refuse', term: 3, why: 'term' } },
      ]);
    }
    expect(n1.terms).toEqual([1, 3]);
    expect(n1.replica).toMatchObject({ term: 3, vote: null, leader: 2 });
  });
});

describe('Section 3.4, leader election', () => {
  it('on an election timeout, a follower starts a term, votes for itself and requests votes', () => {
    const n1 = new Server(1, 3, BASIC);
    const effects = n1.fires('election');
    expect(sent(effects, 'request-vote')).toEqual([2, 3].map((to) => ({ to, message: requestVote(1) })));
    expect(n1.replica).toMatchObject({ term: 1, mode: 'candidate', vote: 1 });
  });

  it('a candidate with a majority of votes becomes leader and immediately sends AppendEntries', () => {
    const n1 = new Server(1, 5, BASIC);
    n1.fires('election');
    n1.receives(2, vote(1));
    expect(n1.replica.mode).toBe('candidate');
    const effects = n1.receives(3, vote(1));
    expect(effects).toContainEqual({ type: 'lead', rank: { round: 1, node: 1 }, on: true });
    expect(sent(effects, 'append-entries').map(({ to }) => to)).toEqual([2, 3, 4, 5]);
  });

  it('a vote from an earlier term does not count', () => {
    const n1 = new Server(1, 3, BASIC);
    n1.fires('election');
    n1.fires('election');
    n1.receives(2, vote(1));
    expect(n1.replica).toMatchObject({ term: 2, mode: 'candidate', votes: [1] });
  });

  it('a server votes only for the first candidate that asks in a term', () => {
    const n1 = new Server(1, 3);
    expect(sent(n1.receives(2, requestVote(1)), 'vote')).toHaveLength(1);
    expect(sent(n1.receives(3, requestVote(1)), 'refuse')).toMatchObject([{ message: { why: 'voted' } }]);
    expect(sent(n1.receives(3, requestVote(2)), 'vote')).toHaveLength(1);
  });

  it('a candidate follows a leader of its own term, but not of an earlier one', () => {
    const n1 = new Server(1, 3, BASIC);
    n1.fires('election');
    n1.fires('election');
    n1.receives(2, heartbeat(1));
    expect(n1.replica).toMatchObject({ mode: 'candidate', leader: null });
    n1.receives(3, heartbeat(2));
    expect(n1.replica).toMatchObject({ mode: 'follower', leader: 3, term: 2 });
  });

  it('a split vote ends a term without a leader; the next timeout starts another', () => {
    const cluster = new Cluster(4, BASIC);
    cluster.n(1).fires('election');
    cluster.n(3).fires('election');
    cluster.delivers(1, 2).delivers(3, 4).connects();
    expect(cluster.leaders).toEqual([]);
    cluster.elects(3, 1, 2, 4).connects();
    expect(cluster.leaders).toEqual([3]);
    expect(cluster.n(1).replica).toMatchObject({ term: 2, leader: 3 });
  });

  it('election timeouts are drawn at random from a fixed range, so that splits are rare', () => {
    const n1 = new Server(1, 3, { ...BASIC, electionMin: 150_000, electionMax: 300_000 });
    const timeouts = Array.from({ length: 100 }, (_, round) => n1.receives(2, heartbeat(1, round + 1)))
      .flat()
      .flatMap((effect) => (effect.type === 'setTimer' && effect.name === 'election' ? [effect.after] : []));
    expect(Math.min(...timeouts)).toBeGreaterThanOrEqual(150_000);
    expect(Math.max(...timeouts)).toBeLessThanOrEqual(300_000);
    expect(new Set(timeouts).size).toBeGreaterThan(90);
  });

  it('a candidate keeps its vote when it follows the leader of its term', () => {
    const n1 = new Server(1, 3, BASIC);
    n1.fires('election');
    n1.receives(2, heartbeat(1));
    expect(sent(n1.receives(3, requestVote(1)), 'vote')).toEqual([]);
  });
});

describe('Section 3.5, log replication', () => {
  it('the leader applies a command and replies once a majority has it', () => {
    const n1 = new Server(1, 5);
    n1.leads(2, 3);
    for (const node of [2, 3, 4, 5]) n1.receives(node, appended(1, 1));
    expect(sent(n1.clientAsks(put('x', '1')), 'append-entries').map(({ to }) => to)).toEqual([2, 3, 4, 5]);
    expect(committed(n1.receives(2, appended(1, 2)))).toEqual([]);
    const effects = n1.receives(3, appended(1, 2));
    expect(committed(effects)).toEqual(['2 c1.1#1 put x = 1']);
    expect(sent(effects, 'response')).toMatchObject([{ message: { result: { type: 'done' } } }]);
  });

  it('followers learn the commit index and apply entries in order', () => {
    const cluster = new Cluster(3);
    cluster.elects(1, 2).connects();
    cluster.n(1).clientAsks(put('x', '1'));
    cluster.connects();
    cluster.n(1).fires('heartbeat');
    cluster.connects();
    expect([1, 2, 3].map((node) => cluster.n(node).replica.applied)).toEqual([2, 2, 2]);
    expect(cluster.n(3).replica.database).toEqual(cluster.n(1).replica.database);
  });

  it('a follower rejects entries if the previous entry is missing or has another term', () => {
    const n2 = new Server(2, 3).takes(1, 1, 1);
    expect(sent(n2.receives(1, append(2, 3, 1, [entry(2)])), 'mismatch')).toMatchObject([
      { message: { prevIndex: 3, hint: 2 } },
    ]);
    expect(sent(n2.receives(1, append(2, 2, 2, [entry(2)])), 'mismatch')).toHaveLength(1);
    expect(n2.terms).toEqual([1, 1]);
  });

  it('the leader resends unacknowledged entries, and a slow follower does not delay commits', () => {
    const n1 = new Server(1, 3);
    n1.leads(2);
    expect(committed(n1.receives(2, appended(1, 1)))).toHaveLength(1);
    for (let i = 0; i < 20; i++) {
      const again = [...n1.fires('retry'), ...n1.fires('retry')];
      expect(sent(again, 'append-entries')).toMatchObject([
        { to: 3, message: { prevIndex: 0, entries: [{ term: 1 }] } },
      ]);
    }
  });

  it("figure 7: follower logs with missing or extra entries converge on the new leader's log", () => {
    const cluster = new Cluster(7, BASIC);
    const logs: readonly (readonly number[])[] = [
      [1, 1, 1, 4, 4, 5, 5, 6, 6, 6],
      [1, 1, 1, 4, 4, 5, 5, 6, 6],
      [1, 1, 1, 4],
      [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6],
      [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7],
      [1, 1, 1, 4, 4, 4, 4],
      [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3],
    ];
    logs.forEach((terms, i) => cluster.n(i + 1).takes(i === 6 ? 6 : 7, ...terms));
    // The leader of term 7 had requested votes from all servers; the other messages of those terms are lost.
    cluster.n(1).receives(5, requestVote(7, 10, 6));
    cluster.connects(1).elects(1, 2, 3, 4, 5, 6, 7);
    expect(cluster.n(1).replica).toMatchObject({ term: 8, mode: 'leader' });
    // (c) and (d) have longer logs than the leader and did not vote for it.
    expect([4, 5].map((node) => cluster.n(node).replica.vote)).toEqual([null, null]);

    for (const node of [2, 3, 4, 5, 6, 7]) cluster.delivers(1, node);
    const answers = cluster.inFlight.map(({ from, message }) => [from, message.type]);
    expect(answers).toEqual([
      [2, 'mismatch'],
      [3, 'mismatch'],
      [4, 'appended'],
      [5, 'appended'],
      [6, 'mismatch'],
      [7, 'mismatch'],
    ]);
    cluster.connects();
    for (const node of [1, 2, 3, 4, 5, 6, 7]) expect(cluster.n(node).terms).toEqual([...logs[0]!, 8]);
    expect(cluster.n(1).replica.applied).toBe(11);
  });

  it('a follower also checks the first entry after its commit index', () => {
    const n2 = new Server(2, 3).takes(1, 1);
    expect(sent(n2.receives(3, append(3, 1, 2, [entry(3)])), 'appended')).toEqual([]);
  });

  it('a follower acknowledges only the entries that the message covers, and commits only as far as told', () => {
    const n2 = new Server(2, 3).takes(1, 1, 1, 1);
    const effects = n2.receives(3, append(2, 1, 1, [entry(1)], 1));
    expect(sent(effects, 'appended')).toMatchObject([{ message: { upTo: 2 } }]);
    expect(committed(effects)).toEqual(['1 no-op']);
  });

  it('a new leader assumes nothing about its followers’ logs', () => {
    expect(committed(new Server(1, 3).takes(2, 1).leads(2))).toEqual([]);
  });

  it('a heartbeat tells each follower no higher commit index than it has acknowledged', () => {
    const n1 = new Server(1, 3);
    n1.leads(2);
    n1.receives(2, appended(1, 1));
    expect(sent(n1.fires('heartbeat'), 'heartbeat').map(({ message }) => message.commit)).toEqual([1, 0]);
  });
});

describe('Section 3.6, safety', () => {
  it('3.6.1: a server votes only for a candidate whose log is at least as up to date as its own', () => {
    const isGranted = (lastIndex: number, lastTerm: number): boolean =>
      sent(new Server(1, 3, BASIC).takes(2, 1, 2, 2).receives(3, requestVote(5, lastIndex, lastTerm)), 'vote').length >
      0;
    expect(isGranted(3, 2)).toBe(true);
    expect(isGranted(4, 2)).toBe(true);
    expect(isGranted(1, 3)).toBe(true);
    expect(isGranted(2, 2)).toBe(false);
    expect(isGranted(9, 1)).toBe(false);
  });

  /**
   * Figure 8 (c): S1 leads again in term 4. S2 and S3 have its term-2 entry at index 2, where S5 has one of term 3.
   * Enough entries follow to fill a message; otherwise the term-4 entry would be replicated along with it.
   */
  function figure8(): Cluster {
    const cluster = new Cluster(5, BASIC);
    cluster.elects(1, 2, 3, 4, 5).connects();
    cluster.n(1).restarts();
    cluster.elects(1, 2, 3);
    for (let sequence = 1; sequence <= ENTRIES_MAX; sequence++)
      cluster.n(1).clientAsks(put('x', `${sequence}`), sequence);
    cluster.connects(1, 2);
    // The first attempt fails because S3 has already voted for S1 in that term.
    cluster.elects(5, 3, 4).elects(5, 3, 4).connects(5);
    cluster.n(1).restarts();
    cluster.elects(1, 2, 3).elects(1, 2, 3);
    cluster.delivers(1, 3).delivers(3, 1).delivers(1, 3).delivers(3, 1);
    // S1 must also know of S2's copy, or it has no majority to count.
    cluster.delivers(1, 2).delivers(2, 1);
    expect(cluster.n(1).replica).toMatchObject({ mode: 'leader', term: 4 });
    expect([1, 2, 3, 4, 5].map((node) => cluster.n(node).terms[1])).toEqual([2, 2, 2, undefined, 3]);
    return cluster;
  }

  it('3.6.2, figure 8 (d): an entry from an earlier term can be overwritten even when a majority has it', () => {
    const cluster = figure8();
    expect(cluster.n(1).replica.applied).toBe(0);
    cluster.n(5).restarts();
    cluster.elects(5, 2, 3, 4).elects(5, 2, 3, 4).connects(2, 3, 4, 5);
    cluster.n(1).restarts();
    for (let i = 0; i < 2; i++) cluster.n(5).fires('retry');
    cluster.connects();
    for (const node of [1, 2, 3, 4, 5]) expect(cluster.n(node).terms).toEqual([1, 3, 5]);
  });

  it('3.6.2, figure 8 (e): committing an entry of the leader’s own term commits all earlier entries', () => {
    const cluster = figure8();
    cluster.connects(1, 2, 3);
    expect(cluster.n(1).replica.applied).toBe(ENTRIES_MAX + 3);
    cluster.n(5).restarts();
    for (let attempt = 0; attempt < 3; attempt++) cluster.elects(5, 2, 3, 4);
    expect(cluster.n(5).replica.mode).toBe('candidate');
    cluster.elects(2, 3, 4, 5).connects();
    expect(cluster.n(5).terms).toEqual(cluster.n(2).terms);
    expect(cluster.n(5).terms[1]).toBe(2);
  });

  it('3.6.1: a candidate states the index and term of its last entry', () => {
    const n1 = new Server(1, 3, BASIC).takes(2, 1, 2, 2);
    expect(sent(n1.fires('election'), 'request-vote')[0]!.message).toEqual(requestVote(3, 3, 2));
  });
});

describe('Section 3.7, crashes of followers and candidates', () => {
  it('a duplicated request gets the same answer and has no other effect', () => {
    const n2 = new Server(2, 3);
    for (const message of [requestVote(1), append(1, 0, 0, [entry(1), entry(1)])]) {
      const answer = n2.receives(1, message).filter(({ type }) => type === 'send');
      const before = structuredClone(n2.replica);
      expect(n2.receives(1, message).filter(({ type }) => type !== 'setTimer')).toEqual(answer);
      expect(n2.replica).toEqual(before);
    }
  });
});

describe('Section 3.8, persisted state and restarts', () => {
  it('term, vote and entries are saved before the messages that depend on them are sent', () => {
    const n2 = new Server(2, 3);
    expect(savedBefore(n2.receives(1, requestVote(1)), 'vote')).toBe(true);
    expect(savedBefore(n2.receives(1, append(1, 0, 0, [entry(1)])), 'appended')).toBe(true);
    expect(savedBefore(new Server(3, 3, BASIC).fires('election'), 'request-vote')).toBe(true);
  });

  it('a server that restarts neither votes again in its term nor forgets its log', () => {
    const n2 = new Server(2, 3, BASIC).takes(1, 1, 1);
    n2.receives(1, requestVote(2, 2, 1));
    n2.restarts();
    expect(n2.terms).toEqual([1, 1]);
    expect(sent(n2.receives(3, requestVote(2, 2, 1)), 'refuse')).toMatchObject([{ message: { why: 'voted' } }]);
  });

  it('after all servers restart, the commit index recovers once a new leader commits an entry', () => {
    const cluster = new Cluster(3);
    cluster.elects(1, 2, 3).connects();
    cluster.n(1).clientAsks(put('x', '1'));
    cluster.connects();
    for (const node of [1, 2, 3]) cluster.n(node).restarts();
    expect(cluster.n(1).replica.applied).toBe(0);
    cluster.elects(2, 1, 3).connects();
    expect(cluster.n(2).replica).toMatchObject({ applied: 3, database: { entries: [{ key: 'x', value: '1' }] } });
  });

  it('the vote of a server that lost its disk does not count', () => {
    const cluster = new Cluster(3, BASIC);
    cluster.elects(1, 2).connects(1, 2);
    expect(cluster.n(1).replica.applied).toBe(1);
    cluster.n(2).restarts(true);
    // n3 lacks the entry that n1 and n2 committed, and n2 has forgotten it.
    cluster.elects(3, 2);
    expect(cluster.n(2).replica).toMatchObject({ memberStatus: 'rebuilding', vote: 3 });
    expect(cluster.n(3).replica.mode).toBe('candidate');
  });

  it('a vote in a term that the server already knows is saved too', () => {
    const n2 = new Server(2, 3, BASIC).takes(1, 1);
    n2.receives(3, requestVote(2));
    expect(savedBefore(n2.receives(1, requestVote(2, 1, 1)), 'vote')).toBe(true);
    n2.restarts();
    expect(n2.replica).toMatchObject({ term: 2, vote: 1 });
  });

  it('after a lost disk, a heartbeat commits no entry of an earlier term', () => {
    const n2 = new Server(2, 3);
    n2.restarts(true);
    n2.takes(3, 1);
    // The leader may still count what the lost disk held.
    expect(committed(n2.receives(1, heartbeat(2, 1, 1)))).toEqual([]);
  });

  it('a leader saves an entry before it counts its own copy', () => {
    const n1 = new Server(1, 1);
    n1.fires('election');
    const types = n1.clientAsks(put('x', '1')).map(({ type }) => type);
    expect(types.filter((type) => type === 'save' || type === 'chosen')).toEqual(['save', 'chosen']);
  });
});

describe('Section 3.9, timing and availability', () => {
  it('no term has two leaders even if all election timers keep firing together', () => {
    const cluster = new Cluster(5, BASIC);
    for (let round = 0; round < 10; round++) {
      for (const node of [1, 2, 3, 4, 5]) cluster.n(node).fires('election');
      cluster.connects();
    }
    expect(cluster.leaders.length).toBeLessThanOrEqual(1);
  });

  it('every heartbeat resets the election timer, and the default interval is below half the timeout', () => {
    const n2 = new Server(2, 3);
    const { heartbeat: pause, electionMin } = n2.state.config;
    expect(pause * 2).toBeLessThan(electionMin);
    for (const round of [1, 2, 3]) {
      const timers = n2
        .receives(1, heartbeat(1, round))
        .flatMap((effect) => (effect.type === 'setTimer' ? [effect.name] : []));
      expect(timers).toContain('election');
    }
  });
});

describe('Section 3.10, leadership transfer', () => {
  it('the leader stops taking requests and sends TimeoutNow once the target has caught up', () => {
    const n1 = new Server(1, 3);
    n1.leads(2);
    n1.receives(2, appended(1, 1));
    expect(sent(n1.asked({ type: 'transfer', to: 3 }), 'timeout-now')).toEqual([]);
    expect(sent(n1.clientAsks(put('x', '1')), 'redirect')).toHaveLength(1);
    expect(sent(n1.receives(3, appended(1, 1)), 'timeout-now')).toEqual([
      { to: 3, message: { type: 'timeout-now', term: 1 } },
    ]);
  });

  it('the transfer target is elected immediately, and the former leader follows it', () => {
    const cluster = new Cluster(3);
    cluster.elects(1, 2, 3).connects();
    cluster.n(1).fires('heartbeat');
    cluster.connects();
    cluster.n(1).asked({ type: 'transfer', to: 3 });
    cluster.connects();
    expect(cluster.leaders).toEqual([3]);
    expect(cluster.n(1).replica).toMatchObject({ term: 2, leader: 3 });
  });

  it('the leader resumes if the transfer does not finish within an election timeout', () => {
    const n1 = new Server(1, 3);
    n1.leads(2);
    const effects = n1.asked({ type: 'transfer', to: 3 });
    expect(effects).toContainEqual({ type: 'setTimer', name: 'transfer', after: n1.state.config.electionMin });
    expect(n1.fires('transfer')).toMatchObject([{ type: 'reply', reply: { outcome: 'retry' } }]);
    expect(sent(n1.clientAsks(put('x', '1')), 'redirect')).toEqual([]);
    expect(n1.terms).toEqual([1, 1]);
  });
});
