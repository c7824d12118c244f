synod: 1
title: leader-replays-members
about: >
  n3 restarts and wins. It then applies an old configuration from before it joined, and keeps leading.
protocol: raft
nodes: 1
clients: 1
seed: 1
network: { latency: 100 ms }
config: { preVote: false, checkQuorum: false, load: { sessions: 0 } }
commands:
  - { at: 1 ms, type: request, node: n1, request: { type: campaign } }
  - { at: 1 s, type: add, node: n2 }
  - { at: 6 s, type: add, node: n3 }
  - { at: 12 s, type: crash, node: n1 }
  - { at: 12 s, type: crash, node: n3 }
  - { at: 13 s, type: restart, node: n3 }
  - { at: 13100 ms, type: request, node: n3, request: { type: campaign } }
until: 30 s
expect:
  - n3 leads
  - never 1 timeout-now sent
  - never n2 leads
