/**
 * Tests the rules of Junqueira, Reed and Serafini, *Zab: High-performance broadcast for primary-backup systems* (2011),
 * section 4, and ZooKeeper's leader election.
 */
import { describe, expect, it } from 'vitest';
import type { ZabMessage } from '#protocols/zab/machine/messages.ts';
import { PING } from '#protocols/zab/machine/timers.ts';
import { Cluster } from '../support/protocols/zab-cluster.ts';

const kinds = (cluster: Cluster, from: number, to: number): ZabMessage['type'][] =>
  cluster.sent
    .filter((packet) => packet.from === from && packet.to === to && packet.message.type !== 'vote')
    .map(({ message }) => message.type);

describe('Fast leader election', () => {
  it('with equal histories the highest server ID wins, and a single server elects itself', () => {
    expect(new Cluster(3).settles().leaders).toEqual([3]);
    expect(new Cluster(1).settles().leaders).toEqual([1]);
  });

  it('a later history beats a higher server ID', () => {
    const cluster = new Cluster(3).crashes(3).settles().puts(2, 'red').settles();
    expect(cluster.leaders).toEqual([2]);
    cluster.crashes(2).restarts(3).settles();
    expect(cluster.leaders).toEqual([1]);
    expect(cluster.history(3)).toEqual(['(1, 1) x = red']);
  });

  it('a server that starts late follows the existing leader', () => {
    const cluster = new Cluster(5).crashes(5).settles();
    expect(cluster.leaders).toEqual([4]);
    cluster.restarts(5).settles();
    expect([cluster.leaders, cluster.replica(5).leader, cluster.replica(5).phase]).toEqual([[4], 4, 'broadcast']);
  });

  it('no leader is elected without a quorum', () => {
    const cluster = new Cluster(4).crashes(3).crashes(4).settles();
    expect([cluster.leaders, cluster.replica(1).mode]).toEqual([[], 'looking']);
  });
});

describe('Phase 1, discovery', () => {
  it('a new epoch is higher than every epoch that the quorum has accepted', () => {
    const cluster = new Cluster(3).settles();
    expect([1, 2, 3].map((node) => cluster.replica(node).accepted)).toEqual([1, 1, 1]);
    cluster.asks(3, { type: 'campaign' }).settles();
    expect([1, 2, 3].map((node) => cluster.replica(node).accepted)).toEqual([2, 2, 2]);
  });

  it('a follower that has accepted a later epoch forces a still later one', () => {
    const cluster = new Cluster(3).settles().crashes(1).restarts(1);
    // As if n1 had accepted epoch 5 from a leader that then failed.
    cluster.state(1).accepted = 5;
    cluster.settles();
    expect([1, 2, 3].map((node) => cluster.replica(node).current)).toEqual([6, 6, 6]);
  });

  it("a follower's current epoch advances only after synchronization", () => {
    const cluster = new Cluster(3).settles().crashes(1).asks(3, { type: 'campaign' }).settles().restarts(1);
    cluster.settles(1, 2);
    cluster.delivers(1, 3, 'vote').delivers(3, 1, 'vote').delivers(1, 3, 'follower-info').delivers(3, 1, 'new-epoch');
    expect(cluster.replica(1)).toMatchObject({ accepted: 2, current: 1, phase: 'synchronization' });
    cluster.settles();
    expect(cluster.replica(1)).toMatchObject({ accepted: 2, current: 2, phase: 'broadcast' });
  });
});

describe('Phase 2, synchronization', () => {
  it('a new leader commits its history once a quorum has it', () => {
    const cluster = new Cluster(3).settles();
    // Only n3 has the transaction, uncommitted.
    cluster.puts(3, 'red').isolates(3);
    expect(cluster.history(3)).toEqual(['·(1, 1) x = red']);
    cluster.settles();
    expect([cluster.leaders, cluster.replica(3).current]).toEqual([[3], 2]);
    expect([1, 2, 3].map((node) => cluster.history(node))).toEqual([
      ['(1, 1) x = red'],
      ['(1, 1) x = red'],
      ['(1, 1) x = red'],
    ]);
  });

  it('a follower receives missing transactions (DIFF) and drops those its leader lacks (TRUNC)', () => {
    const cluster = new Cluster(3).settles().puts(3, 'red').settles();
    cluster.puts(3, 'lost').crashes(3).settles();
    expect(cluster.leaders).toEqual([2]);
    cluster.puts(2, 'blue').settles().restarts(3).settles();
    expect(kinds(cluster, 2, 3).slice(-5)).toEqual(['new-epoch', 'trunc', 'diff', 'new-leader', 'up-to-date']);
    expect(cluster.history(3)).toEqual(['(1, 1) x = red', '(2, 1) x = blue']);
  });

  it('a follower that needs compacted transactions receives a snapshot (SNAP)', () => {
    const cluster = new Cluster(3, { snapshotEvery: 2, snapshotKeep: 0 }).settles().crashes(1);
    for (const value of ['a', 'b', 'c']) cluster.puts(3, value).settles();
    cluster.restarts(1).settles();
    expect(kinds(cluster, 3, 1).slice(-5)).toEqual(['new-epoch', 'snap', 'diff', 'new-leader', 'up-to-date']);
    expect([cluster.replica(1).snapshot, cluster.history(1)]).toEqual([2, ['(1, 3) x = c']]);
  });

  it('a follower discards a partially synchronized history', () => {
    const cluster = new Cluster(3).settles().crashes(1).puts(3, 'red').settles().restarts(1);
    cluster.settles(1, 2);
    cluster.delivers(1, 3, 'vote').delivers(3, 1, 'vote');
    cluster
      .settles(1, 2)
      .delivers(1, 3, 'follower-info')
      .delivers(3, 1, 'new-epoch')
      .delivers(1, 3, 'ack-epoch')
      .delivers(3, 1, 'diff');
    expect([cluster.replica(1).current, cluster.history(1)]).toEqual([1, []]);
    cluster.breaks(1, 3).crashes(1).restarts(1);
    expect(cluster.history(1)).toEqual([]);
  });
});

describe('Phase 3, broadcast', () => {
  it('the leader commits transactions in order once a quorum acknowledges them, and all servers deliver them', () => {
    const cluster = new Cluster(3).settles().puts(3, 'red').puts(3, 'blue');
    expect(cluster.history(3)).toEqual(['·(1, 1) x = red', '·(1, 2) x = blue']);
    cluster.delivers(3, 1, 'propose').delivers(1, 3, 'ack');
    expect(cluster.history(3)).toEqual(['(1, 1) x = red', '·(1, 2) x = blue']);
    cluster.settles();
    expect([1, 2, 3].map((node) => cluster.history(node))).toEqual(
      Array.from({ length: 3 }, () => ['(1, 1) x = red', '(1, 2) x = blue']),
    );
    expect(cluster.clientMessages.map(({ type }) => type)).toEqual(['response', 'response']);
  });

  it('the leader of a past epoch commits nothing', () => {
    const cluster = new Cluster(3).settles().isolates(3);
    cluster.settles(1, 2).puts(3, 'late').settles(1, 2);
    expect([cluster.leaders, cluster.clientMessages.at(-1)?.type]).toEqual([[2], 'redirect']);
    cluster.puts(2, 'red').settles(1, 2);
    expect(cluster.history(1)).toEqual(['(2, 1) x = red']);
  });

  it('a leader returns to election when it loses its quorum', () => {
    const cluster = new Cluster(5).settles().breaks(5, 1).breaks(5, 2);
    expect(cluster.leaders).toEqual([5]);
    cluster.breaks(5, 3);
    expect([cluster.leaders, cluster.replica(5).mode]).toEqual([[], 'looking']);
  });

  it('a quorum read waits for pongs to a ping sent after the read arrived', () => {
    const cluster = new Cluster(3).settles().puts(3, 'red').settles();
    const before = cluster.clientMessages.length;
    cluster.puts(3, null, 'quorum');
    expect(cluster.clientMessages.length).toBe(before);
    cluster.delivers(3, 1, 'ping').delivers(1, 3, 'pong');
    expect(cluster.clientMessages.at(-1)).toMatchObject({ type: 'response', result: { type: 'value', value: 'red' } });
  });

  it.each([
    { mutant: undefined, early: 0 },
    { mutant: 'old-pong-confirms-read', early: 1 },
  ])('pongs sent before a read do not confirm it (mutant: $mutant)', ({ mutant, early }) => {
    const cluster = new Cluster(3, {}, mutant).settles().puts(3, 'red').settles();
    const before = cluster.clientMessages.length;
    cluster.fires(3, PING).delivers(3, 1, 'ping').fires(3, PING).delivers(3, 1, 'ping');
    cluster.puts(3, null, 'quorum').delivers(1, 3, 'pong').delivers(1, 3, 'pong');
    expect(cluster.clientMessages.length - before).toBe(early);
    cluster.delivers(3, 1, 'ping').delivers(1, 3, 'pong');
    expect(cluster.clientMessages.slice(before)).toMatchObject([
      { type: 'response', result: { type: 'value', value: 'red' } },
    ]);
  });
});
