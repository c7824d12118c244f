synod: 1
title: removed-unaware-raft
about: >
  n4 misses both its addition and its removal, restarts, and gets a snapshot. It stays out.
protocol: raft
nodes: 3
clients: 1
seed: 1
network: { latency: 100 ms }
config: { snapshotEvery: 1, snapshotKeep: 0, load: { sessions: 0 } }
commands:
  - { at: 1 ms, type: request, node: n1, request: { type: campaign } }
  - { at: 5 s, type: add, node: n4 }
  - { at: 7150 ms, type: crash, node: n4 }
  - { at: 15 s, type: request, node: leader, request: { type: change-members, add: [], remove: [4] } }
  - { at: 20 s, type: crash, node: n1 }
  - { at: 21 s, type: restart, node: n1 }
  - { at: 35 s, type: restart, node: n4 }
until: 60 s
expect:
  - n4 joins within 15 s
  - n4 leaves
  - never n4 joins after n4 leaves
