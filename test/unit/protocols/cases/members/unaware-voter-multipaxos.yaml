synod: 1
title: unaware-voter-multipaxos
about: >
  The change that adds n1 again never reaches it. n2 needs its vote all the same.
protocol: multipaxos
nodes: 2
clients: 1
seed: 1
network: { latency: 100 ms }
config: { load: { sessions: 0 } }
commands:
  - { at: 1 ms, type: request, node: n1, request: { type: campaign } }
  - { at: 5000 ms, type: request, node: n2, request: { type: change-members, remove: [n1] } }
  - { at: 20 s, type: cut, links: [{ from: n2, to: n1 }] }
  - { at: 20000 ms, type: request, node: n2, request: { type: change-members, add: [n1] } }
  - { at: 40 s, type: mend }
  - { at: 41000 ms, type: request, node: c1, request: { type: operate, operation: put x = 1 } }
until: 90 s
expect:
  - 1 answers to c1 done
