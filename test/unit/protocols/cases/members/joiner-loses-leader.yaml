synod: 1
title: joiner-loses-leader
about: >
  The only leader that n4 has heard crashes before adding it. n4 asks the other servers.
protocol: raft
nodes: 3
clients: 1
seed: 1
network: { latency: 100 ms }
config: { load: { sessions: 0 } }
commands:
  - { at: 1 ms, type: request, node: n1, request: { type: campaign } }
  - { at: 3 s, type: add, node: n4 }
  - { at: 4 s, type: crash, node: n1 }
until: 30 s
expect:
  - n4 joins
