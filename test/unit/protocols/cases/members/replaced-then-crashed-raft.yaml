synod: 1
title: replaced-then-crashed-raft
about: >
  n1 saves an entry of term 1 in place of an acknowledged one of term 2, and crashes before it replies.
protocol: raft
nodes: 5
clients: 1
seed: 1
network: { latency: 100 ms }
config: { preVote: false, checkQuorum: false, heartbeat: 10 s, electionMin: 30 s, electionMax: 60 s, clientTimeout: 60 s, load: { sessions: 0 } }
commands:
  - { at: 1 ms, type: request, node: n5, request: { type: campaign } }
  - { at: 1 s, type: partition, groups: [[n5, c1], [n1, n2, n3, n4]] }
  - { at: 1 s, type: request, node: c1, request: { type: operate, operation: put x = a, server: n5 } }
  - { at: 2 s, type: crash, node: n5 }
  - { at: 2 s, type: request, node: n2, request: { type: campaign } }
  - { at: 2250 ms, type: partition, groups: [[n1, n2], [n3, n4, n5, c1]] }
  - { at: 3 s, type: crash, node: n2 }
  - { at: 3 s, type: partition, groups: [[n1, n2, n3, n4, n5, c1]] }
  - { at: 3 s, type: restart, node: n5 }
  - { at: 4 s, type: fire, node: n5, timer: election }
  - { at: 5 s, type: fire, node: n5, timer: election }
  - { after: 1 mismatch from n1, type: crash, node: n1, point: after-save }
  - { at: 7 s, type: restart, node: n1 }
until: 10 s
expect:
  - n1 crashes
  - never a check violated
