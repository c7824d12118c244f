synod: 1
title: snapshot-replaces-change-zab
about: >
  A snapshot replaces an uncommitted change of members. The next epoch counts by the members before.
protocol: zab
nodes: 3
seed: 1044
config:
  electionWait: 9107
  voteAgain: 97405
  snapshotEvery: 3
  snapshotKeep: 0
  clientTimeout: 308832
network:
  latency: { distribution: constant, min: 20 ms }
  disconnect: { share: 0 % }
until: 5.109108 s
commands:
  - { at: 3 s, type: cut, links: [ { from: n3, to: n2 } ] }
  - {
      at: 4 s,
      type: request,
      node: c2,
      request: { type: operate, operation: { type: put, key: x, value: w7 }, server: 3 }
    }
  - { at: 4 s, type: request, node: n3, request: { type: change-members, add: [], remove: [ 3, 2, 3 ] } }
  - { at: 4 s, type: cut, links: [ { from: n3, to: n1 } ] }
  - {
      at: 4 s,
      type: request,
      node: c1,
      request: { type: operate, operation: { type: put, key: x, value: w8 }, server: 3 }
    }
  - { at: 4.5 s, type: mend, links: [ { from: n3, to: n1 }, { from: n3, to: n2 } ] }
  - { at: 5 s, type: crash, node: n1 }
  - { at: 5 s, type: crash, node: n2 }
  - { at: 5 s, type: restart, node: n2 }
expect:
  - never BeginEpoch violated
