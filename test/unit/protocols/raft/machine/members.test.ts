import { describe, expect, it } from 'vitest';
import { raft } from '#protocols/raft/machine/raft.ts';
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
  requestVote,
  sent,
  type Effects,
} from '#test/support/protocols/raft-server.ts';

const change = (add: number[], remove: number[]) => ({ type: 'change-members', add, remove });
const join = (node: number, diskId = 1) => ({ type: 'join', node, diskId, hops: 0 }) as const;
const replies = (effects: Effects) => effects.flatMap((effect) => (effect.type === 'reply' ? [effect.reply] : []));

function establishedLeader(count: number, config: object = {}): Server {
  const n1 = new Server(1, count, config);
  const others = Array.from({ length: count - 1 }, (_, i) => i + 2);
  n1.leads(...others);
  for (const node of others) n1.receives(node, appended(1, 1));
  return n1;
}

describe('overwriting a configuration entry', () => {
  it('overwriting a configuration entry restores the previous configuration, also across a restart', () => {
    const n2 = new Server(2, 3, BASIC);
    n2.receives(1, append(1, 0, 0, [entry(1, members(1, 2)), entry(1, members(1, 2, 4))], 1));
    n2.restarts();
    expect(n2.replica.members).toEqual([1, 2, 4]);
    n2.receives(1, append(2, 1, 1, [entry(2)]));
    expect(n2.replica.members).toEqual([1, 2]);
    n2.restarts();
    expect(n2.replica.members).toEqual([1, 2]);
  });

  it("overwriting a configuration entry restores the snapshot's configuration if the log has no other", () => {
    const n2 = new Server(2, 3, { ...BASIC, snapshotEvery: 2, snapshotKeep: 0 });
    n2.receives(1, append(1, 0, 0, [entry(1), entry(1, members(1, 2)), entry(1, members(1, 2, 4))], 2));
    expect(n2.replica).toMatchObject({ snapshot: 2, members: [1, 2, 4] });
    n2.receives(1, append(2, 2, 1, [entry(2)]));
    expect(n2.replica.members).toEqual([1, 2]);
  });

  it('overwriting a configuration entry restores the membership of a server that the entry removed', () => {
    const n3 = new Server(3, 3, BASIC);
    n3.receives(1, append(1, 0, 0, [entry(1), entry(1, members(1, 2))]));
    expect(n3.replica.memberStatus).toBe('removed');
    n3.receives(2, append(2, 1, 1, [entry(2)]));
    expect(n3.replica.memberStatus).toBe('member');
  });
});

describe('a server with an erased disk', () => {
  function rejoined(changes: string): Cluster {
    const cluster = new Cluster(3, { changes });
    cluster.elects(1, 2, 3).connects();
    cluster.n(3).restarts(true);
    expect(cluster.n(3).replica.memberStatus).toBe('rebuilding');
    cluster.connects();
    for (let i = 0; i < 3; i++) {
      cluster.n(3).fires('join');
      cluster.connects();
    }
    return cluster;
  }

  it('a server with an erased disk starts no election, and its vote does not count', () => {
    const n3 = new Server(3, 3);
    n3.restarts(true);
    expect(n3.fires('election')).toEqual([]);
    expect(n3.receives(1, { type: 'timeout-now', term: 0 })).toEqual([]);
    const [answer] = sent(n3.receives(1, requestVote(1)), 'vote');
    const n1 = new Server(1, 3, BASIC);
    n1.fires('election');
    n1.receives(3, answer!.message);
    expect(n1.replica.mode).toBe('candidate');
  });

  it('a server with an erased disk is removed and then re-added in single-server changes', () => {
    const cluster = rejoined('single');
    expect(raft.disk([...cluster.n(1).disk.values()])).toMatchObject({
      log: { 1: 'no-op (term 1)', 2: 'members n1 n2 (term 1)', 3: 'members n1 n2 n3 (new disk) (term 1)' },
    });
    expect(cluster.n(3).replica).toMatchObject({ memberStatus: 'member', members: [1, 2, 3] });
  });

  it('a server with an erased disk replaces its old identity in one joint change', () => {
    const cluster = rejoined('joint');
    expect(raft.disk([...cluster.n(1).disk.values()])).toMatchObject({
      log: { 2: 'members n1 n2 n3 (new disk) and n1 n2 n3 (term 1)', 3: 'members n1 n2 n3 (new disk) (term 1)' },
    });
    expect(cluster.n(3).replica.memberStatus).toBe('member');
  });

  it('a server with an erased disk can lead after it has rejoined', () => {
    for (const changes of ['single', 'joint']) {
      const cluster = rejoined(changes);
      cluster.n(1).asked({ type: 'transfer', to: 3 });
      cluster.connects();
      expect(cluster.leaders).toEqual([3]);
    }
  });
});

describe('a leader that removes itself', () => {
  it('a leader that removes itself in a joint change steps down once the new configuration is committed', () => {
    const n1 = establishedLeader(3, { changes: 'joint' });
    n1.asked(change([], [1]));
    for (const node of [2, 3]) n1.receives(node, appended(1, 2));
    expect(n1.replica).toMatchObject({ mode: 'leader', members: [2, 3] });
    n1.receives(2, appended(1, 3));
    expect(n1.replica.mode).toBe('leader');
    expect(replies(n1.receives(3, appended(1, 3)))).toMatchObject([{ outcome: 'done', data: { members: [2, 3] } }]);
    expect(n1.replica).toMatchObject({ mode: 'follower', memberStatus: 'removed' });
  });

  it('a leader that removes itself hands its leadership to a remaining member', () => {
    const cluster = new Cluster(3);
    cluster.elects(1, 2, 3).connects();
    cluster.n(1).asked(change([], [1]));
    cluster.connects();
    expect(cluster.leaders).toHaveLength(1);
    expect([2, 3]).toContain(cluster.leaders[0]);
    expect(cluster.n(1).fires('election')).toEqual([]);
  });
});

describe('a removed server', () => {
  it('a removed server is told of its removal, then gets no more heartbeats', () => {
    const n1 = establishedLeader(3);
    n1.asked(change([], [3]));
    n1.receives(2, appended(1, 2));
    expect(sent(n1.receives(3, appended(1, 2)), 'heartbeat')).toMatchObject([{ to: 3, message: { commit: 2 } }]);
    expect(sent(n1.fires('heartbeat'), 'heartbeat').map(({ to }) => to)).toEqual([2]);
  });

  it('a removed server that missed its removal is sent the log when it asks for votes', () => {
    const n1 = establishedLeader(3);
    n1.asked(change([], [3]));
    n1.receives(2, appended(1, 2));
    for (let i = 0; i < 10; i++) n1.fires('retry');
    expect(sent(n1.fires('heartbeat'), 'heartbeat').map(({ to }) => to)).toEqual([2]);
    const question = { type: 'pre-vote', term: 2, diskId: 1, lastIndex: 1, lastTerm: 1 } as const;
    expect(sent(n1.receives(3, question), 'append-entries')).toMatchObject([
      { to: 3, message: { entries: [{ command: { type: 'members' } }] } },
    ]);
  });
});

describe('a membership change', () => {
  it('a membership change is forwarded to the leader, and the answer is returned', () => {
    const cluster = new Cluster(3);
    cluster.elects(1, 2, 3).connects();
    expect(sent(cluster.n(2).asked(change([], [3])), 'change')).toMatchObject([
      { to: 1, message: { server: 2, hops: 1 } },
    ]);
    cluster.connects();
    expect(cluster.n(1).replica.members).toEqual([1, 2]);
    expect(cluster.n(2).state.changes).toEqual([]);
  });

  it('a membership change succeeds if it changes nothing, and is refused if it leaves no member', () => {
    const n1 = establishedLeader(3);
    expect(replies(n1.asked(change([2], [])))).toMatchObject([
      { outcome: 'done', text: 'the members are already n1, n2, n3' },
    ]);
    expect(replies(n1.asked(change([], [1, 2, 3])))).toMatchObject([{ outcome: 'refused' }]);
    expect(n1.terms).toEqual([1]);
  });

  it('a membership change has an unknown outcome if its leader is deposed first', () => {
    const n1 = establishedLeader(3);
    n1.asked(change([], [3]));
    expect(replies(n1.receives(2, heartbeat(5)))).toMatchObject([{ outcome: 'unknown' }]);
  });

  it('a membership change waits until an entry of the leader’s own term is committed', () => {
    const n1 = new Server(1, 3);
    n1.leads(2);
    n1.asked(change([], [3]));
    expect(n1.terms).toEqual([1]);
    expect(committed(n1.receives(2, appended(1, 1)))).toEqual(['1 no-op']);
    expect(n1.replica.members).toEqual([1, 2]);
  });

  it('a membership change that adds a server starts only once that server has the log', () => {
    const n1 = establishedLeader(3);
    expect(sent(n1.receives(4, join(4)), 'append-entries')).toMatchObject([{ to: 4 }]);
    expect(n1.terms).toEqual([1]);
    n1.receives(4, appended(1, 1));
    n1.receives(4, join(4));
    expect(n1.replica.members).toEqual([1, 2, 3, 4]);
  });
});

describe('a transfer of leadership', () => {
  const transfer = (to: number) => ({ type: 'transfer', to });

  it('a leadership transfer is accepted only by the leader, only for members, and one at a time', () => {
    const n1 = establishedLeader(3);
    expect(replies(n1.asked(transfer(4)))).toMatchObject([{ outcome: 'refused' }]);
    expect(replies(n1.asked(transfer(1)))).toMatchObject([{ outcome: 'done' }]);
    n1.asked(transfer(2));
    expect(replies(n1.asked(transfer(3)))).toMatchObject([{ outcome: 'retry' }]);
    expect(replies(new Server(2, 3).asked(transfer(3)))).toMatchObject([{ outcome: 'retry' }]);
  });

  it('a leadership transfer succeeds when the leader sees a later term', () => {
    const n1 = establishedLeader(3);
    n1.asked(transfer(2));
    expect(replies(n1.receives(2, requestVote(2, 1, 1, true)))).toMatchObject([{ ok: true }]);
  });
});

describe('the election timer of a new voter', () => {
  const timerChanges = (effects: Effects) =>
    effects.filter((effect) => 'name' in effect && effect.name === 'election').map(({ type }) => type);
  const log = [entry(1, members(1, 2)), entry(1, members(1, 2, 4))];

  it("a new voter's election timer starts with the entry that adds the server, without a heartbeat", () => {
    const n4 = new Server(4, 3);
    expect(timerChanges(n4.receives(1, append(1, 0, 0, log.slice(0, 1))))).toEqual([]);
    expect(timerChanges(n4.receives(1, append(1, 1, 1, log.slice(1))))).toEqual(['setTimer']);
  });

  it("a new voter's election timer keeps running when an earlier configuration is committed", () => {
    const n4 = new Server(4, 3);
    n4.receives(1, append(1, 0, 0, log));
    expect(timerChanges(n4.receives(1, heartbeat(1, 1, 1)))).toEqual(['setTimer']);
  });
});

describe('a repeated change that a new leader has inherited', () => {
  it('a repeated membership change that a new leader inherited is done only when it is committed', () => {
    const n2 = new Server(2, 3, BASIC);
    n2.receives(1, append(1, 0, 0, [entry(1), entry(1, members(1, 2))], 1));
    n2.leads(1);
    expect(replies(n2.asked(change([], [3])))).toEqual([]);
    expect(replies(n2.receives(1, appended(2, 3)))).toMatchObject([{ outcome: 'done' }]);
  });

  it('a repeated membership change that a new leader inherited is not done while the configuration is joint', () => {
    const n2 = new Server(2, 3, { ...BASIC, changes: 'joint' });
    const old = [1, 2, 3].map((node) => ({ node, diskId: 1 }));
    n2.receives(1, append(1, 0, 0, [entry(1), entry(1, { type: 'members', members: old.slice(0, 2), old })], 1));
    n2.leads(1);
    expect(replies([...n2.asked(change([], [3])), ...n2.receives(1, appended(2, 3))])).toEqual([]);
    expect(replies(n2.receives(1, appended(2, 4)))).toMatchObject([{ outcome: 'done' }]);
  });
});
