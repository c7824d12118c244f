/** Tests ZAB membership changes. The cluster from support/zab-cluster.ts checks every step. */
import { describe, expect, it } from 'vitest';
import type { ChangeAnswer } from '#protocols/log-service/members/messages.ts';
import { Cluster } from '#test/support/protocols/zab-cluster.ts';

const change = (add: number[], remove: number[]) => ({ type: 'change-members', add, remove });
const memberStatuses = (cluster: Cluster, ...nodes: number[]): string[] =>
  nodes.map((node) => cluster.replica(node).memberStatus);

/** n3 leads three servers, and all have a transaction. */
const establishedCluster = (): Cluster => new Cluster(3).settles().puts(3, 'red').settles();

describe('a new server', () => {
  it('a new server receives the history first and then becomes a voter', () => {
    const cluster = establishedCluster().adds(4);
    expect(cluster.replica(4)).toMatchObject({ memberStatus: 'joining', mode: 'looking', votes: [] });
    cluster.settles();
    expect(cluster.history(4)).toEqual(['(1, 1) x = red', '(1, 2) members n1 n2 n3 n4 and n1 n2 n3']);
    expect(memberStatuses(cluster, 1, 2, 3, 4)).toEqual(['member', 'member', 'member', 'member']);
    expect(cluster.replica(4).goal).toBe(3);
  });

  it('a new server counts in no quorum before it is a member', () => {
    const cluster = establishedCluster().adds(4);
    for (const node of [1, 2]) cluster.breaks(3, node);
    // n3 is still connected to n4, which does not count.
    expect(cluster.replica(3).mode).toBe('looking');
  });

  it('a new server can lead once it is a member', () => {
    const cluster = establishedCluster().adds(4).settles().crashes(3).settles();
    expect(cluster.leaders).toEqual([4]);
    cluster.puts(4, 'blue').settles();
    expect(cluster.history(1).at(-1)).toBe('(2, 1) x = blue');
  });
});

describe('a change of members', () => {
  it('a membership change needs a quorum of both the old and the new members, as do later transactions', () => {
    const cluster = establishedCluster()
      .asks(3, change([4, 5], [1, 2]))
      .adds(4)
      .adds(5);
    // The new servers n4 and n5 learn from n1 that n3 leads.
    for (const node of [4, 5]) cluster.delivers(node, 1, 'vote').delivers(1, node, 'vote');
    cluster.settles(3, 4, 5).puts(3, 'blue').settles(3, 4, 5);
    // All new members have the transactions, but n3 is the only old member that does.
    expect(cluster.history(4)).toEqual(['(1, 1) x = red', '·(1, 2) members n3 n4 n5 and n1 n2 n3', '·(1, 3) x = blue']);
    cluster.settles();
    expect(cluster.history(4).slice(1)).toEqual(['(1, 2) members n3 n4 n5 and n1 n2 n3', '(1, 3) x = blue']);
  });

  it('a membership change that removes the leader causes an election and leaves the former leader without a vote', () => {
    const cluster = establishedCluster()
      .asks(3, change([], [3]))
      .settles();
    expect(cluster.leaders).toEqual([2]);
    expect(cluster.replica(3)).toMatchObject({ memberStatus: 'removed', mode: 'following', members: [1, 2] });
  });

  it('a membership change can be requested at any server, one at a time', () => {
    const cluster = establishedCluster().adds(4).settles();
    cluster
      .asks(1, change([], [4]))
      .asks(3, change([], [2]))
      .settles();
    expect(cluster.replica(1).members).toEqual([1, 3, 4]);
    const answers = cluster.sent.flatMap(({ message }) => (message.type === 'answer' ? [message] : []));
    expect(answers.map(({ outcome, text }: ChangeAnswer) => [outcome, text])).toEqual([
      ['retry', 'another membership change is in progress; try again later'],
    ]);
  });

  it("a membership change is finished by the next leader if it is in that leader's history", () => {
    const cluster = new Cluster(4).settles();
    cluster
      .asks(4, change([], [1]))
      .delivers(4, 3, 'propose')
      .crashes(4)
      .settles();
    expect(cluster.leaders).toEqual([3]);
    expect(cluster.replica(3).members).toEqual([2, 3, 4]);
    expect(cluster.replica(1).memberStatus).toBe('removed');
  });

  it('a membership change is dropped if the next leader does not have it', () => {
    const cluster = establishedCluster()
      .asks(3, change([], [1]))
      .crashes(3)
      .settles();
    expect(cluster.replica(2).members).toEqual([1, 2, 3]);
    cluster.restarts(3).settles();
    expect(cluster.replica(3).members).toEqual([1, 2, 3]);
  });
});

describe('a server that was down', () => {
  it('a server that was down learns the current members from the other servers', () => {
    const cluster = establishedCluster().adds(4).adds(5).settles().crashes(1);
    cluster
      .asks(3, change([], [2]))
      .settles()
      .asks(3, change([], [3]))
      .settles();
    // None of the other members that n1 knows of remains up.
    cluster.crashes(2).crashes(3).restarts(1).settles();
    expect(cluster.replica(1)).toMatchObject({ memberStatus: 'member', members: [1, 4, 5], mode: 'following' });
  });

  it('a server that was down and has lost its disk is removed and rejoins under a new identity', () => {
    const cluster = establishedCluster().restartsErased(1);
    expect(cluster.replica(1).memberStatus).toBe('rebuilding');
    cluster.settles();
    expect(cluster.history(1).slice(1)).toEqual([
      '(1, 2) members n2 n3 and n1 n2 n3',
      '(1, 3) members n1@2 n2 n3 and n2 n3',
    ]);
    expect(cluster.replica(1)).toMatchObject({ memberStatus: 'member', members: [1, 2, 3] });
  });
});
