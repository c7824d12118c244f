synod: 1
title: removed-during-prevote-multipaxos
about: >
  n2 learns of its removal from n3 while it waits for the PreVote replies of n1 and n4, which missed the change.
  Their replies must not make it the leader.
protocol: multipaxos
nodes: 5
clients: 1
seed: 1
network: { latency: 100 ms }
config: { load: { sessions: 0 } }
commands:
  - { at: 0 s, type: request, node: n3, request: { type: campaign } }
  - { at: 0 s, type: link, from: n3, to: n2, settings: { latency: 10 ms } }
  - { at: 4 s, type: crash, node: n1 }
  - { at: 4 s, type: crash, node: n4 }
  - { at: 5 s, type: request, node: n3, request: { type: change-members, remove: [n2, n5] } }
  - { at: 5300 ms, type: crash, node: n2 }
  - { at: 10 s, type: cut, links: [{ from: n3, to: n1 }, { from: n3, to: n4 }] }
  - { at: 10 s, type: crash, node: n5 }
  - { at: 20 s, type: restart, node: n1 }
  - { at: 29999 ms, type: restart, node: n2 }
  - { at: 20 s, type: restart, node: n4 }
  - { at: 30 s, type: fire, node: n2, timer: election }
  - { at: 30001 ms, type: fire, node: n2, timer: election }
  - { at: 40 s, type: mend }
  - { at: 41 s, type: request, node: c1, request: { type: operate, operation: put x = 1 } }
until: 100 s
expect:
  - 1 answers to c1 done
