# A write takes a round trip to the leader, and one from there to a quorum.
synod: 1
title: What does distance cost etcd and ZooKeeper?
about: >
  Three servers with their default timers, and a client as far away as they are from each other. Distance slows every
  write. After the leader is cut off, it adds less to the failover than the timeout does.
compare:
  - { like: etcd, config: { load: { transactions: 0, reads: 0 } } }
  - { like: zookeeper, config: { load: { transactions: 0, reads: 0 } } }
nodes: 3
clients: 1
seed: 1
commands:
  - { at: 6 s, type: partition, groups: [[leader], [n1, n2, n3]] }
until: 20 s
sweep:
  vary:
    latency: [1 ms, 10 ms, 40 ms, 100 ms]
  seeds: 10
  measure: latency
  beside: failover
