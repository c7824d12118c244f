# On an orderly stop, etcd's leader hands over. ZooKeeper's just exits, and the others hold an election.
synod: 1
title: What does a rolling restart cost?
about: >
  Three servers are stopped and restarted in turn, the leader last. etcd's leader first hands over, which takes three
  messages. ZooKeeper's closes its connections, and the others elect a new one. Remove "orderly" to see what kill -9 costs.
compare:
  - { like: etcd, config: { load: { pause: 200 ms, transactions: 0, reads: 0, swaps: 0 } } }
  - { like: zookeeper, config: { load: { pause: 200 ms, transactions: 0, reads: 0, swaps: 0 } } }
nodes: 3
clients: 1
seed: 1
network: { latency: 1 ms }
commands:
  - { at: 5 s, type: crash, node: follower, orderly: true }
  - { at: 8 s, type: restart, node: follower }
  - { at: 14 s, type: crash, node: follower, orderly: true }
  - { at: 17 s, type: restart, node: follower }
  - { at: 23 s, type: crash, node: leader, orderly: true }
  - { at: 26 s, type: restart, node: leader }
until: 30 s
sweep:
  vary:
    latency: [1 ms, 10 ms, 40 ms]
  seeds: 20
  measure: answered
  beside: failover
