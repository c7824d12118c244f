# ZooKeeper answers reads at any server, from its own table. That is fast, and can be old.
synod: 1
title: A stale read in ZAB
about: >
  The link from the leader to n1 slows down while x changes from red to blue. n1 still follows, and answers c2 from its
  own table: red. It would refuse c1, which has seen blue. Reads through the log or a quorum are never stale.
protocol: zab
nodes: 3
clients: 2
seed: 1
network:
  latency: { distribution: constant, min: 500 ms }
config:
  reads: local
  load: { sessions: 0 }
commands:
  - { at: 5 s, type: request, node: c1, request: { type: operate, operation: put x = red, server: n3 } }
  - { at: 9 s, type: link, from: n3, to: n1, settings: { latency: 3 s } }
  - { at: 10 s, type: request, node: c1, request: { type: operate, operation: put x = blue, server: n3 } }
  - { at: 13 s, type: request, node: c2, request: { type: operate, operation: get x, server: n1 } }
until: 18 s
expect:
  - c2 answered red
  - Linearizability violated
  - never two values
