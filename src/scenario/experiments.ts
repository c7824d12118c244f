/** The experiments of the library: scenarios with a `sweep`, by name. */
import distanceCost from './experiments/distance-cost.yaml?raw';
import electionTimeout from './experiments/election-timeout.yaml?raw';
import etcdElectionTimeout from './experiments/etcd-election-timeout.yaml?raw';
import etcdFailover from './experiments/etcd-failover.yaml?raw';
import figure16 from './experiments/figure-16.yaml?raw';
import lossCost from './experiments/loss-cost.yaml?raw';
import minority from './experiments/minority.yaml?raw';
import rivalsAndLoss from './experiments/rivals-and-loss.yaml?raw';
import rollingRestart from './experiments/rolling-restart.yaml?raw';
import slowMember from './experiments/slow-member.yaml?raw';
import tcpLossCost from './experiments/tcp-loss-cost.yaml?raw';

export const experiments: { readonly [name: string]: string } = {
  minority,
  'rivals-and-loss': rivalsAndLoss,
  'slow-member': slowMember,
  'etcd-election-timeout': etcdElectionTimeout,
  'tcp-loss-cost': tcpLossCost,
  'distance-cost': distanceCost,
  'rolling-restart': rollingRestart,
  'election-timeout': electionTimeout,
  'loss-cost': lossCost,
  'figure-16': figure16,
  'etcd-failover': etcdFailover,
};
