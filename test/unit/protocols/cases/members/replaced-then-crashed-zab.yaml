synod: 1
title: replaced-then-crashed-zab
about: >
  n1 saves a history that replaces a transaction it had acknowledged, and crashes before it replies.
protocol: zab
nodes: 5
clients: 1
seed: 1
network: { latency: 100 ms }
config: { clientTimeout: 60 s, load: { sessions: 0 } }
commands:
  - { at: 3 s, type: partition, groups: [[n5, n1, c1], [n2, n3, n4]] }
  - { at: 3 s, type: request, node: c1, request: { type: operate, operation: put x = a, server: n5 } }
  - { at: 4 s, type: crash, node: n5 }
  - { at: 4 s, type: partition, groups: [[n1, n5], [n2, n3, n4, c1]] }
  - { at: 13 s, type: request, node: c1, request: { type: operate, operation: put x = b, server: n4 } }
  - { at: 15 s, type: partition, groups: [[n1, n2, n3, n4, n5, c1]] }
  - { when: 2 ack-epoch from n1, type: crash, node: n1, point: after-save }
  - { at: 25 s, type: restart, node: n1 }
until: 30 s
expect:
  - n1 crashes
  - never a check violated
