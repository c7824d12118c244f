import { describe, expect, it } from 'vitest';
import type { InstallSnapshot } from '#protocols/raft/machine/messages.ts';
import {
  BASIC,
  Cluster,
  Server,
  append,
  appended,
  entry,
  heartbeat,
  members,
  put,
  sent,
} from '#test/support/protocols/raft-server.ts';

/** Returns a snapshot of two term-1 entries, in which x is 1. */
function snapshot(term = 1): InstallSnapshot {
  const n1 = new Server(1, 1, { snapshotEvery: 2, snapshotKeep: 0 });
  n1.leads();
  n1.clientAsks(put('x', '1'));
  const { upTo: index, term: entryTerm, database } = n1.state.snapshot!;
  const config = { index: 0, members: [1, 2, 3].map((node) => ({ node, diskId: 1 })), old: null };
  return { type: 'install-snapshot', term, index, entryTerm, config, database: JSON.stringify(database) };
}

describe('a snapshot', () => {
  it('a snapshot is taken every snapshotEvery entries and keeps snapshotKeep of them in the log', () => {
    const n2 = new Server(2, 3, { snapshotEvery: 4, snapshotKeep: 1 }).takes(1, 1, 1, 1, 1, 1);
    n2.receives(1, heartbeat(1, 1, 3));
    expect(n2.state.snapshot).toBeNull();
    n2.receives(1, heartbeat(1, 2, 4));
    expect(n2.replica).toMatchObject({ applied: 4, snapshot: 3 });
    expect(n2.terms).toEqual([1, 1]);
  });

  it('a snapshot is sent only to a follower that needs compacted entries', () => {
    const cluster = new Cluster(3, { ...BASIC, snapshotEvery: 4, snapshotKeep: 2 });
    cluster.elects(1, 2, 3).connects();
    for (const sequence of [1, 2, 3]) {
      cluster.n(1).clientAsks(put('x', `${sequence}`), sequence);
      // n3 receives only the first write.
      cluster.connects(1, 2, ...(sequence === 1 ? [3] : []));
    }
    expect(cluster.n(1).replica.snapshot).toBe(2);
    cluster.n(1).fires('retry');
    const again = cluster.n(1).fires('retry');
    expect(sent(again, 'install-snapshot')).toEqual([]);
    cluster.connects();
    expect(cluster.n(3).replica).toMatchObject({ applied: 4, snapshot: 2 });
  });

  it('a snapshot is followed by the entries after it', () => {
    const n1 = new Server(1, 3, { snapshotEvery: 2, snapshotKeep: 0 });
    n1.leads(2);
    n1.receives(2, appended(1, 1));
    for (const sequence of [1, 2]) {
      n1.clientAsks(put('x', `${sequence}`), sequence);
      n1.receives(2, appended(1, 1 + sequence));
    }
    n1.fires('retry');
    expect(sent(n1.fires('retry'), 'install-snapshot')).toMatchObject([{ to: 3, message: { index: 2 } }]);
    expect(sent(n1.receives(3, appended(1, 2)), 'append-entries')).toMatchObject([
      { to: 3, message: { prevIndex: 2, prevTerm: 1, entries: { length: 1 } } },
    ]);
  });
});

describe('a follower that receives a snapshot', () => {
  it('a follower that receives a snapshot installs it and keeps it across a restart', () => {
    const n3 = new Server(3, 3);
    const effects = n3.receives(1, snapshot());
    expect(effects).toContainEqual({ type: 'apply', from: 1, to: 2, by: 'snapshot' });
    expect(sent(effects, 'appended')).toMatchObject([{ to: 1, message: { upTo: 2 } }]);
    n3.restarts();
    expect(n3.replica).toMatchObject({ applied: 2, highest: 2, database: { entries: [{ key: 'x', value: '1' }] } });
    expect(sent(n3.receives(1, append(1, 2, 1, [entry(1)])), 'appended')).toMatchObject([{ message: { upTo: 3 } }]);
  });

  it('a follower that receives a snapshot ignores it if it has already applied that far', () => {
    const n3 = new Server(3, 3).takes(1, 1, 1, 1);
    n3.receives(1, heartbeat(1, 1, 3));
    const effects = n3.receives(1, snapshot());
    expect(effects.filter(({ type }) => type !== 'send')).toMatchObject([
      { type: 'setTimer', name: 'election' },
      { type: 'setTimer', name: 'contact' },
    ]);
    expect(sent(effects, 'appended')).toHaveLength(1);
    expect(n3.terms).toEqual([1, 1, 1]);
  });

  it('a follower that receives a snapshot drops conflicting entries, on disk too', () => {
    const n3 = new Server(3, 3, BASIC).takes(2, 2, 2, 2);
    n3.receives(1, snapshot(3));
    expect([...n3.disk.keys()].filter((key) => key.startsWith('log.'))).toEqual([]);
    n3.restarts();
    expect(n3.replica).toMatchObject({ applied: 2, highest: 2 });
  });

  it("a follower that receives a snapshot adopts the snapshot's members", () => {
    const n3 = new Server(3, 3, BASIC);
    n3.receives(2, append(2, 0, 0, [entry(2, members(1, 3))]));
    expect(n3.replica.members).toEqual([1, 3]);
    n3.receives(1, snapshot(3));
    expect(n3.replica.members).toEqual([1, 2, 3]);
  });

  it('a follower that receives a snapshot answers a waiting client whose command is in the snapshot', () => {
    const cluster = new Cluster(3, { ...BASIC, snapshotEvery: 3, snapshotKeep: 0 });
    cluster.elects(3, 1, 2).connects();
    cluster.n(3).clientAsks(put('x', '1'));
    cluster.delivers(3, 1).connects(1);
    expect(cluster.clientMessages).toEqual([]);
    // n1 commits the entry and compacts its log, so n3 needs the snapshot.
    cluster.elects(1, 2).connects(1, 2);
    cluster.n(1).fires('retry');
    cluster.n(1).fires('retry');
    cluster.connects();
    expect(cluster.n(3).replica.snapshot).toBe(3);
    expect(cluster.clientMessages).toMatchObject([{ type: 'response', sequence: 1, result: { type: 'done' } }]);
  });
});
