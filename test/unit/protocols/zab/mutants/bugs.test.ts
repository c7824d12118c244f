/**
 * Replays ZooKeeper bugs: each schedule must fail with its mutant and pass without it. `ZK-n` is
 * issues.apache.org/jira/browse/ZOOKEEPER-n.
 */
import { describe, expect, it } from 'vitest';
import { Cluster } from '#test/support/protocols/zab-cluster.ts';

interface ZabBug {
  readonly source: string;
  readonly mutant: string;
  readonly check: string;
  schedule(cluster: Cluster): unknown;
}

/** The leader n3 crashes with a transaction that only it has, and returns after the others have committed more. */
const returns = (cluster: Cluster): Cluster =>
  cluster
    .settles()
    .puts(3, 'red')
    .settles()
    .puts(3, 'lost')
    .crashes(3)
    .settles()
    .puts(2, 'blue')
    .settles()
    .restarts(3)
    .settles();

const bugs: readonly ZabBug[] = [
  {
    source: 'ZK-4643',
    mutant: 'epoch-before-history',
    check: 'SameHistory',
    schedule: (cluster) => cluster.crashes(1).settles().puts(3, 'red').settles().crashes(2).restarts(1).settles(),
  },
  {
    source: 'ZK-4646',
    mutant: 'history-told-before-saved',
    check: 'HistoryDurable',
    schedule: (cluster) => cluster.settles(),
  },
  { source: 'ZK-1154', mutant: 'history-not-truncated', check: 'SameHistory', schedule: returns },
  { source: 'ZK-2845', mutant: 'last-zxid-from-memory', check: 'Accept', schedule: returns },
  {
    source: 'ZK-4925',
    mutant: 'diff-with-a-gap',
    check: 'SameHistory',
    schedule: (cluster) => cluster.crashes(1).settles().puts(3, 'red').settles().crashes(3).restarts(1).settles(),
  },
];

describe.each(bugs)('$source', ({ mutant, check, schedule }) => {
  it('a check fails with the mutant that reproduces the ZooKeeper bug', () => {
    expect(() => schedule(new Cluster(3, {}, mutant))).toThrow(check);
  });

  it("the ZooKeeper bug's schedule passes without the mutant", () => {
    const cluster = new Cluster(3);
    schedule(cluster);
    expect(cluster.leaders).toHaveLength(1);
  });
});
