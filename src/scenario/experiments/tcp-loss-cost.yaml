# Over TCP a lost packet is only late, and a quorum hides most of the delays between servers.
synod: 1
title: What does loss cost etcd and ZooKeeper?
about: >
  Five servers and four busy clients are 40 ms apart, and every link loses packets. TCP resends each of them, and the
  packets behind it wait.
compare:
  - { like: etcd, config: { load: { pause: 1 ms, transactions: 0, reads: 0 } } }
  - { like: zookeeper, config: { load: { pause: 1 ms, transactions: 0, reads: 0 } } }
nodes: 5
clients: 4
seed: 1
network: { latency: 40 ms }
until: 20 s
sweep:
  vary:
    loss: [0 %, 1 %, 2 %, 5 %, 10 %]
  seeds: 10
  measure: decisions
