synod: 1
title: The leader is cut off
compare:
  - protocol: multipaxos
  - protocol: raft
  - { protocol: raft, title: Raft with a lease, config: { reads: lease } }
nodes: 5
clients: 2
seed: 11
commands:
  - { at: 20 s, type: partition, groups: [[leader], [n1, n2, n3, n4, n5]] }
  - { at: 50 s, type: partition, groups: [[n1, n2, n3, n4, n5]] }
until: 80 s
expect:
  - never two values
  - leader changes after partitioned
