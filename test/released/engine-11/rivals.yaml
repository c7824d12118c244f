synod: 1
title: Two proposers
protocol: paxos
nodes: 4
network: { latency: 10-50 ms }
commands:
  - { at: 0 s, type: propose, node: n1, value: red, slot: 1 }
  - { at: 20 ms, type: propose, node: n4, value: blue, slot: 1 }
until: 2 s
