synod: 1
title: Final votes split between three values
protocol: paxos
mutant: one-phase-final-votes
checks: [Agreement]
nodes: 3
commands:
  - { at: 0 s, type: partition, groups: [[n1], [n2], [n3]] }
  - { at: 1 s, type: propose, node: n1, value: red, slot: 1 }
  - { at: 1 s, type: propose, node: n2, value: blue, slot: 1 }
  - { at: 1 s, type: propose, node: n3, value: green, slot: 1 }
  - { at: 4 s, type: partition, groups: [[n1, n2, n3]] }
until: 20 s
