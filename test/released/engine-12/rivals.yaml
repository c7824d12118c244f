synod: 1
title: Three rivals on a slow network
protocol: paxos
nodes: 5
network: { latency: 2-3 s }
commands:
  - { at: 0 s, type: propose, node: n1, value: red, slot: 1 }
  - { at: 0 s, type: propose, node: n3, value: blue, slot: 1 }
  - { at: 0 s, type: propose, node: n5, value: green, slot: 1 }
until: 90 s
