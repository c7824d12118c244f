synod: 1
title: overwritten-config-raft
about: >
  A change of members in the log of n1 is overwritten. Its next election counts by the members before.
protocol: raft
nodes: 3
clients: 1
seed: 1
network: { latency: 100 ms }
config: { preVote: false, checkQuorum: false, electionMin: 40 s, electionMax: 60 s, load: { sessions: 0 } }
commands:
  - { at: 1 ms, type: request, node: n1, request: { type: campaign } }
  - { at: 1 s, type: partition, groups: [[n1], [n2, n3]] }
  - { at: 1000 ms, type: request, node: n1, request: { type: change-members, remove: [n3] } }
  - { at: 2000 ms, type: request, node: n2, request: { type: campaign } }
  - { at: 3 s, type: partition, groups: [[n1, n2, n3]] }
  - { at: 10 s, type: crash, node: n2 }
  - { at: 10000 ms, type: request, node: n1, request: { type: campaign } }
until: 15 s
expect:
  - n1 applies slot 3
  - never a check violated
