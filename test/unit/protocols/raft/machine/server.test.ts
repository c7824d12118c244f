import { describe, expect, it } from 'vitest';
import { Disk } from '#cluster/disk/disk.ts';
import type { Json } from '#protocols/kit/protocol.ts';
import { ENTRIES_MAX, type RaftMessage } from '#protocols/raft/machine/messages.ts';
import { raft } from '#protocols/raft/machine/raft.ts';
import type { RaftSlot } from '#protocols/raft/machine/view.ts';
import {
  BASIC,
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
  savedBefore,
  sent,
  vote,
  type Effects,
} from '#test/support/protocols/raft-server.ts';

/** Returns a leader with every part of its state populated. */
function busy(): Server {
  const n1 = new Server(1, 3, { snapshotEvery: 2, snapshotKeep: 0, reads: 'quorum' }).takes(3, 1, 1);
  n1.receives(3, append(2, 1, 1, [entry(2)]));
  n1.leads(2);
  n1.receives(2, appended(3, 3));
  n1.clientAsks(put('x', '1'));
  n1.clientAsks({ type: 'get', key: 'x' }, 2);
  n1.asked({ type: 'change-members', add: [4], remove: [] });
  return n1;
}

describe("a server's state", () => {
  it("a Raft server's state is plain data: a copy continues exactly as the original", () => {
    const { state } = busy();
    const copy = structuredClone(state);
    expect(copy).toEqual(state);
    const input = { type: 'message', from: 3, message: appended(3, 4) } as const;
    expect(raft.step(copy, input)).toEqual(raft.step(state, input));
    expect(copy).toEqual(state);
  });

  it("a Raft server's state can be forked without sharing data", () => {
    const n1 = busy();
    const fork = raft.fork(n1.state);
    const before = structuredClone(fork);
    n1.receives(3, appended(3, 4));
    n1.fires('retry');
    n1.receives(2, append(9, 3, 3, [entry(9)]));
    expect(raft.memory(fork)).toEqual(raft.memory(before));
    expect(raft.view(fork)).toEqual(raft.view(before));
  });

  it("a Raft server's state has the same shape in the disk view as in the memory view", () => {
    const n1 = busy();
    const disk = raft.disk([...n1.disk.values()]) as { readonly [key: string]: Json };
    expect(Object.keys(disk)).toEqual(['born', 'term', 'vote', 'log', 'snapshot']);
    expect(raft.memory(n1.state)).toMatchObject(disk);
  });

  it("a Raft server's state rejects an unknown or malformed record by its key", () => {
    expect(() => raft.disk([{ key: 'promised', value: { round: 1 } }])).toThrow('stored.promised');
    expect(() => raft.describeSaved({ key: 'log.1', value: { term: 'one' } })).toThrow('stored.log.1');
  });

  it("a Raft server's state is restored from the disk after a restart", () => {
    const n2 = new Server(2, 3, { ...BASIC, snapshotEvery: 2, snapshotKeep: 1 }).takes(1, 1, 1, 1, 2);
    n2.receives(3, requestVote(3, 4, 2));
    n2.receives(3, heartbeat(3, 1, 2));
    const before = raft.disk([...n2.disk.values()]) as { readonly [key: string]: Json };
    n2.restarts();
    expect(n2.replica).toMatchObject({ term: 3, vote: 3, applied: 2, highest: 4 });
    expect(raft.memory(n2.state)).toMatchObject({ term: before.term, vote: before.vote, snapshot: before.snapshot });
    expect(n2.terms).toEqual([1, 2]);
  });
});

describe('durable before visible', () => {
  it('a later term is saved before any answer in that term is sent', () => {
    const cases: readonly [RaftMessage, RaftMessage['type']][] = [
      [requestVote(5, 9, 4), 'vote'],
      [requestVote(5), 'refuse'],
      [append(5, 1, 1, []), 'appended'],
      [append(5, 7, 4, []), 'mismatch'],
      [heartbeat(5), 'alive'],
    ];
    for (const [message, answer] of cases) {
      const n2 = new Server(2, 3, BASIC).takes(1, 1);
      expect(savedBefore(n2.receives(3, message), answer), answer).toBe(true);
      n2.restarts();
      expect(n2.replica.term, answer).toBe(5);
    }
  });

  it('a leader counts its own copy of an entry only after saving it', () => {
    const n1 = new Server(1, 1);
    const effects = n1.fires('election');
    const save = effects.findLastIndex(({ type }) => type === 'save');
    expect(effects.findIndex(({ type }) => type === 'chosen')).toBeGreaterThan(save);
    expect(committed(effects)).toEqual(['1 no-op']);
  });
});

describe('a follower', () => {
  it('a follower keeps its log when a delayed AppendEntries arrives', () => {
    const n2 = new Server(2, 3);
    n2.receives(1, append(1, 0, 0, [entry(1), entry(1), entry(1)]));
    const effects = n2.receives(1, append(1, 0, 0, [entry(1)]));
    expect(n2.terms).toEqual([1, 1, 1]);
    expect(effects.filter(({ type }) => type === 'save')).toEqual([]);
    expect(sent(effects, 'appended')).toMatchObject([{ message: { upTo: 1 } }]);
  });

  it("a follower commits only entries that the message shows to match the leader's log", () => {
    // The last entry is from a former leader and is not known to be committed.
    const n2 = new Server(2, 3, BASIC).takes(1, 1, 1, 1);
    expect(committed(n2.receives(3, append(2, 1, 1, [entry(1)], 9)))).toEqual(['1 no-op', '2 no-op']);
    expect(n2.replica).toMatchObject({ applied: 2, highest: 3 });
  });

  it('a follower ignores the commit index of a stale leader', () => {
    const n2 = new Server(2, 3, BASIC).takes(1, 1, 3);
    expect(committed(n2.receives(3, heartbeat(2, 1, 2)))).toEqual([]);
    expect(n2.replica.leader).toBe(1);
  });

  it('a follower overwrites its log from the first conflicting entry, on disk too', () => {
    const n2 = new Server(2, 3, BASIC).takes(1, 1, 1, 1, 1, 1);
    n2.receives(3, append(2, 1, 1, [entry(1), entry(2)]));
    expect(n2.terms).toEqual([1, 1, 2]);
    n2.restarts();
    expect(n2.terms).toEqual([1, 1, 2]);
  });

  it('a follower shows truncated entries in its view before their indexes are refilled', () => {
    const n2 = new Server(2, 3).takes(1, 1, 1, 1);
    n2.receives(3, append(2, 1, 1, [entry(2)]));
    const slots = () =>
      (raft.view(n2.state).slots as readonly RaftSlot[]).map(({ slot, entry: now, overwritten: before }) => [
        slot,
        now?.rank.round,
        before?.rank.round,
      ]);
    expect(slots()).toEqual([
      [1, 1, undefined],
      [2, 2, 1],
      [3, undefined, 1],
    ]);
    expect(n2.replica.highest).toBe(2);
    n2.receives(3, append(2, 2, 2, [entry(2)]));
    expect(slots().at(-1)).toEqual([3, 2, 1]);
  });
});

describe('a torn disk', () => {
  /** Simulates a power failure in the middle of the last save. */
  function tear(server: Server, before: Server['disk'], effects: Effects): void {
    const save = effects.findLast((effect) => effect.type === 'save')!;
    const disk = new Disk();
    for (const records of [[...before.values()], save.records]) {
      disk.commit([
        { writes: records.map(({ key, value }) => [key, value === null ? null : JSON.stringify(value)]), lies: false },
      ]);
    }
    disk.start('last-torn');
    server.disk.clear();
    for (const record of disk.load()) server.disk.set(record.key, record);
  }

  it('a torn disk can leave a gap in the log, and a restart drops the entries after the gap', () => {
    const n2 = new Server(2, 3, BASIC).takes(1, 1, 1, 1, 1, 1);
    const before = new Map(n2.disk);
    tear(n2, before, n2.receives(3, append(2, 1, 1, [entry(2), entry(2)])));
    expect([...n2.disk.keys()].filter((key) => key.startsWith('log.'))).toEqual(['log.1', 'log.2', 'log.4', 'log.5']);
    n2.restarts();
    expect(n2.terms).toEqual([1, 2]);
    expect([...n2.disk.keys()].filter((key) => key.startsWith('log.'))).toEqual(['log.1', 'log.2']);
  });

  it('a torn disk without the first-start record is treated as erased', () => {
    const n2 = new Server(2, 3).takes(1, 1, 1);
    n2.disk.delete('born');
    n2.restarts();
    expect(n2.replica).toMatchObject({ memberStatus: 'rebuilding', term: 0, highest: 0 });
    expect([...n2.disk.keys()]).toEqual(['born']);
  });
});

describe('a leader', () => {
  function leader(config: object = {}): Server {
    const n1 = new Server(1, 3, config);
    n1.leads(2);
    n1.receives(2, appended(1, 1));
    return n1;
  }

  it('a leader keeps one message in flight per follower and batches the waiting entries', () => {
    const n1 = leader();
    n1.clientAsks(put('x', '0'));
    for (let sequence = 2; sequence <= ENTRIES_MAX + 10; sequence++) {
      expect(sent(n1.clientAsks(put('x', '1'), sequence), 'append-entries')).toEqual([]);
    }
    const [next] = sent(n1.receives(2, appended(1, 2)), 'append-entries');
    expect(next).toMatchObject({ to: 2, message: { prevIndex: 2, entries: { length: ENTRIES_MAX } } });
  });

  it('a leader backs up on a mismatch but ignores a stale one', () => {
    const n1 = new Server(1, 3, BASIC).takes(3, 1, 1, 1);
    n1.leads(2);
    const mismatch = { type: 'mismatch', term: 2, diskId: 1, prevIndex: 3, hint: 1 } as const;
    expect(sent(n1.receives(2, mismatch), 'append-entries')).toMatchObject([
      { to: 2, message: { prevIndex: 1, entries: { length: 3 } } },
    ]);
    expect(n1.receives(2, mismatch)).toEqual([]);
    n1.receives(2, appended(2, 4));
    expect(n1.receives(2, { ...mismatch, prevIndex: 1, hint: 0 })).toEqual([]);
    expect(sent(n1.clientAsks(put('x', '1')), 'append-entries')).toMatchObject([{ to: 2, message: { prevIndex: 4 } }]);
  });

  it('a leader ignores an acknowledgement from an earlier term or a replaced disk', () => {
    const n1 = leader();
    n1.receives(3, { type: 'refuse', term: 4, why: 'term' });
    n1.fires('contact');
    n1.leads(2);
    expect(committed([...n1.receives(2, appended(1, 2)), ...n1.receives(3, appended(5, 2, 2))])).toEqual([]);
    expect(committed(n1.receives(3, appended(5, 2)))).toEqual(['2 no-op']);
  });

  it('a leader counts each vote once, and only from members', () => {
    const n1 = new Server(1, 5, BASIC);
    n1.fires('election');
    for (const from of [2, 2, 6, 7]) n1.receives(from, vote(1));
    n1.receives(3, vote(1, 2));
    expect(n1.replica.mode).toBe('candidate');
    n1.receives(3, vote(1));
    expect(n1.replica.mode).toBe('leader');
  });

  it('a leader steps down only when no majority answers its heartbeats', () => {
    const n1 = leader({ heartbeat: 1_000_000, electionMin: 3_000_000 });
    for (let round = 1; round <= 10; round++) {
      n1.fires('heartbeat');
      n1.receives(2, alive(1, round));
    }
    expect(n1.replica.mode).toBe('leader');
    // The first of these heartbeats still counts the follower's last reply as recent.
    const silence = [1, 2, 3, 4].map(() => n1.fires('heartbeat').some((effect) => effect.type === 'lead'));
    expect(silence).toEqual([false, false, false, true]);
  });
});

describe('client requests', () => {
  it('client requests are appended only once, and repeats are answered from the session table', () => {
    const n1 = new Server(1, 3);
    n1.leads(2);
    n1.clientAsks(put('x', '1'));
    expect(n1.clientAsks(put('x', '1'))).toEqual([]);
    n1.receives(2, appended(1, 1));
    expect(sent(n1.receives(2, appended(1, 2)), 'response')).toHaveLength(1);
    expect(sent(n1.clientAsks(put('x', '1')), 'response')).toHaveLength(1);
    expect(n1.terms).toEqual([1, 1]);
  });

  it('client requests are forwarded only up to the hop limit', () => {
    const n2 = new Server(2, 3);
    n2.receives(1, heartbeat(1));
    const request = (hops: number) =>
      ({ type: 'request', client: 16, session: 1, sequence: 1, operation: put('x', '1'), reads: null, hops }) as const;
    expect(sent(n2.receives(3, request(2)), 'request')).toMatchObject([{ to: 1, message: { hops: 3 } }]);
    expect(sent(n2.receives(3, request(3)), 'redirect')).toMatchObject([{ to: 16, message: { leader: 1 } }]);
  });

  it('client requests are redirected to a member by a removed server', () => {
    const n3 = new Server(3, 3);
    n3.receives(1, append(1, 0, 0, [entry(1, members(1, 2))], 1));
    n3.restarts();
    expect(sent(n3.clientAsks(put('x', '1')), 'redirect')).toMatchObject([{ message: { leader: 1 } }]);
  });
});
