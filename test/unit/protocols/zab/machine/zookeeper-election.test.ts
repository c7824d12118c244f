import { expect, it } from 'vitest';
import { Cluster } from '#test/support/protocols/zab-cluster.ts';

/** n3 led and has crashed. n1 has elected n2, which has not heard n1's votes yet. */
function halfElected(election = 'zookeeper'): Cluster {
  return new Cluster(3, { election }).settles().crashes(3).delivers(2, 1, 'vote').fires(1, 'settle');
}

it('a follower tries five times to reach a leader that is not ready, and then starts a new round', () => {
  const cluster = halfElected();
  const refuse = () => cluster.delivers(1, 2, 'follower-info').delivers(2, 1, 'close');
  for (let tries = 1; tries < 5; tries++) refuse().fires(1, 'patience');
  expect(cluster.state(1)).toMatchObject({ mode: 'following', round: 2 });
  expect(refuse().state(1)).toMatchObject({ mode: 'looking', round: 3 });
});

it('a refused follower joins once its leader is ready', () => {
  const cluster = halfElected().delivers(1, 2, 'follower-info').delivers(2, 1, 'close').fires(2, 'settle');
  expect(cluster.fires(1, 'patience').settles().leaders).toEqual([2]);
});

it('a server that overlooks a later round wins in vain, until its init limit', () => {
  const left = (election: string) => halfElected(election).fires(1, 'patience').settles();
  expect(left('prompt').leaders).toEqual([2]);
  const cluster = left('zookeeper');
  expect(cluster.state(2)).toMatchObject({ mode: 'leading', phase: 'discovery' });
  expect(cluster.fires(2, 'patience').settles().leaders).toEqual([2]);
});

it('an unanswered server doubles the time between its votes, up to a minute', () => {
  const cluster = new Cluster(3, { election: 'zookeeper', voteAgain: 10e6 });
  expect([1, 2, 3].map(() => cluster.fires(1, 'vote').state(1).voteInterval)).toEqual([20e6, 40e6, 60e6]);
});

it('a leader that loses its quorum closes its followers’ connections', () => {
  const cluster = new Cluster(5, { election: 'zookeeper' }).settles().crashes(1).crashes(2).crashes(3);
  expect(cluster.delivers(5, 4, 'close').state(4).mode).toBe('looking');
});
