synod: 1
title: promotion-rolled-back-zab
about: >
  The change that adds n4 reaches n4 alone and is truncated. n4 joins under the next leader.
protocol: zab
nodes: 3
clients: 1
seed: 1
network: { latency: 100 ms }
config: { load: { sessions: 0 } }
commands:
  - { at: 5 s, type: add, node: n4 }
  - { when: 1 follower-info from n4, type: partition, groups: [[n3, n4], [n1, n2]] }
  - { at: 25 s, type: partition, groups: [[n1, n2, n3, n4]] }
until: 50 s
expect:
  - 1 trunc to n4
  - n4 joins
