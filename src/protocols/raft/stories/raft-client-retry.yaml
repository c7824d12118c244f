# A request can be in the log twice. It takes effect once.
synod: 1
title: Twice in the log, once in effect
about: >
  c1 asks n1 for a transaction ID. n1 crashes before it can reply, and n2 is elected. c1 asks again. n2 has the
  request in its log, but does not know yet whether it is committed, and appends it once more. The session table sees
  that both are the same: c1 gets ID 1, and the next one is 2.
protocol: raft
nodes: 3
clients: 1
seed: 5
network:
  latency: { distribution: constant, min: 500 ms }
config:
  clientTimeout: 8 s
  load: { sessions: 0 }
commands:
  - { at: 100 ms, type: request, node: n1, request: { type: campaign } }
  - { at: 4 s, type: request, node: c1, request: { type: operate, operation: begin, server: n1 } }
  # n2 and n3 have the entry by now. Their answers would be there at 5.5 s.
  - { at: 5200 ms, type: crash, node: n1 }
  - { when: c1 answered, plus: 1 s, type: request, node: c1, request: { type: operate, operation: begin } }
until: 20 s
expect:
  - '"c1: begin" committed in entry 2'
  - '"c1: begin" committed in entry 4'
  - 'c1 answered #1'
  - 'c1 answered #2'
  - never two values
