synod: 1
title: unknown-candidate-zab
about: >
  The change that adds n3 again never reaches n1, which takes its agreement with n2 for unanimous. n2 then backs n3.
protocol: zab
nodes: 3
clients: 1
seed: 1
network: { latency: 100 ms }
config: { load: { sessions: 0 } }
commands:
  - { at: 5 s, type: request, node: n3, request: { type: change-members, remove: [n3] } }
  - { at: 20 s, type: cut, links: [{ from: n2, to: n1 }] }
  - { at: 20 s, type: request, node: n2, request: { type: change-members, add: [n3] } }
  - { at: 30 s, type: crash, node: n2 }
  - { at: 30 s, type: crash, node: n3 }
  - { at: 31 s, type: mend }
  - { at: 32 s, type: restart, node: n2 }
  - { at: 33 s, type: restart, node: n3 }
  - { at: 34 s, type: request, node: c1, request: { type: operate, operation: put x = 1 } }
until: 80 s
expect:
  - 1 answers to c1 done
