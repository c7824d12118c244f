synod: 1
title: removed-leader-restarts
about: >
  Thesis, section 4.2.2. n2 joins, leads, appends its own removal and restarts. n1 lacks that entry, so only n2 can win.
protocol: raft
nodes: 1
clients: 1
seed: 1
network: { latency: 100 ms }
config: { load: { sessions: 0 } }
commands:
  - { at: 1 ms, type: request, node: n1, request: { type: campaign } }
  - { at: 1 s, type: add, node: n2 }
  - { at: 8 s, type: request, node: n1, request: { type: transfer, to: 2 } }
  - { at: 10 s, type: partition, groups: [[n1, c1], [n2]] }
  - { at: 10 s, type: request, node: n2, request: { type: change-members, add: [], remove: [2] } }
  - { at: 11 s, type: crash, node: n2 }
  - { at: 12 s, type: partition, groups: [[n1, n2, c1]] }
  - { at: 12 s, type: restart, node: n2 }
  - { at: 30 s, type: request, node: c1, request: { type: operate, operation: put x = a, server: n1 } }
until: 50 s
expect:
  - n2 leaves
  - c1 answered done
