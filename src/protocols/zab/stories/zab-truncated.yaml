# What a leader proposed and no quorum has is removed from its history.
synod: 1
title: A transaction is removed
about: >
  n3 leads and is cut off with a transaction that nobody else has. The others hear nothing of it, and elect n2, which
  commits another transaction. When n3 is back, n2 does not have its last transaction. It has n3 remove that (a trunc packet)
  and sends the other one (a diff packet).
protocol: zab
nodes: 3
clients: 2
seed: 1
network:
  latency: { distribution: constant, min: 500 ms }
config:
  # c1 does not ask again.
  clientTimeout: 60 s
  load: { sessions: 0 }
commands:
  - { at: 5 s, type: partition, groups: [[n1, n2, c2], [n3, c1]] }
  - { at: 4600 ms, type: request, node: c1, request: { type: operate, operation: put x = red, server: n3 } }
  - { when: n2 leads, plus: 1 s, type: request, node: c2, request: { type: operate, operation: put x = blue, server: n2 } }
  - { when: c2 answered, plus: 1 s, type: partition, groups: [[n1, n2, n3, c1, c2]] }
until: 25 s
expect:
  - n2 leads after partitioned
  - c2 answered done
  - never c1 answered
  - never two values
