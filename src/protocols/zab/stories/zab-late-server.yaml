# A follower that lacks transactions which are no longer in the log gets the database.
synod: 1
title: A snapshot for a late follower
about: >
  n1 is down while c1 writes. After three transactions the others take a snapshot of the database and delete the log
  before it. When n1 restarts, what it lacks is gone. n3 sends it the whole database instead (a snap packet).
protocol: zab
nodes: 3
clients: 1
seed: 1
network:
  latency: { distribution: constant, min: 500 ms }
config:
  snapshotEvery: 3
  snapshotKeep: 0
  load: { sessions: 0 }
commands:
  - { at: 5 s, type: crash, node: n1 }
  - { at: 6 s, type: request, node: c1, request: { type: operate, operation: put a = red, server: n3 } }
  - { at: 8 s, type: request, node: c1, request: { type: operate, operation: put b = green, server: n3 } }
  - { at: 10 s, type: request, node: c1, request: { type: operate, operation: put c = blue, server: n3 } }
  - { at: 13 s, type: restart, node: n1 }
until: 22 s
expect:
  - transaction 3 committed
  - n1 applies transaction 3 after n1 restarts
  - 1 snap to n1 after n1 restarts
  - never n1 leads
  - never two values
