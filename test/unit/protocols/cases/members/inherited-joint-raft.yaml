synod: 1
title: inherited-joint-raft
about: >
  A new leader inherits a committed joint configuration. It commits an entry of its own before it ends it.
protocol: raft
nodes: 5
seed: 179
config:
  changes: joint
  load: { sessions: 0, pause: 4000000, transactions: 60, reads: 66, swaps: 1, keys: 1, hot: 25 }
network:
  latency: { min: 55.556 ms, max: 111.112 ms }
  duplication: { probability: 10 % }
  disconnect: { share: 0 % }
until: 30.944653 s
commands:
  - { at: 0 s, type: request, node: n2, request: { type: campaign } }
  - {
      at: 400 ms,
      type: cut,
      links:
        [
          { from: n2, to: n1 },
          { from: n2, to: n3 },
          { from: n2, to: n5 },
          { from: n4, to: n1 },
          { from: n4, to: n3 },
          { from: n4, to: n5 }
        ]
    }
  - {
      at: 1 s,
      type: request,
      node: c2,
      request: { type: operate, operation: { type: put, key: x, value: w1 }, server: 2 }
    }
  - {
      at: 1 s,
      type: request,
      node: c2,
      request: { type: operate, operation: { type: put, key: x, value: w2 }, server: 2 }
    }
  - { at: 1.5 s, type: request, node: n3, request: { type: campaign } }
  - {
      at: 1.5 s,
      type: mend,
      links:
        [
          { from: n2, to: n1 },
          { from: n2, to: n3 },
          { from: n2, to: n5 },
          { from: n4, to: n1 },
          { from: n4, to: n3 },
          { from: n4, to: n5 }
        ]
    }
  - { at: 2 s, type: request, node: n2, request: { type: campaign } }
  - { at: 5 s, type: request, node: n2, request: { type: campaign } }
  - { at: 6 s, type: request, node: n2, request: { type: campaign } }
  - { at: 8 s, type: request, node: n2, request: { type: campaign } }
  - { at: 11 s, type: request, node: n2, request: { type: campaign } }
  - {
      at: 12.8 s,
      type: cut,
      links:
        [
          { from: n2, to: n1 },
          { from: n2, to: n4 },
          { from: n2, to: n5 },
          { from: n3, to: n1 },
          { from: n3, to: n4 },
          { from: n3, to: n5 }
        ]
    }
  - {
      at: 13 s,
      type: request,
      node: c2,
      request: { type: operate, operation: { type: put, key: x, value: w4 }, server: 3 }
    }
  - {
      at: 13 s,
      type: request,
      node: c1,
      request: { type: operate, operation: { type: put, key: x, value: w5 }, server: 3 }
    }
  - { at: 13 s, type: request, node: n1, request: { type: campaign } }
  - { at: 14 s, type: request, node: n1, request: { type: campaign } }
  - { at: 16.45 s, type: request, node: n1, request: { type: campaign } }
  - {
      at: 16.8 s,
      type: mend,
      links:
        [
          { from: n2, to: n1 },
          { from: n2, to: n4 },
          { from: n2, to: n5 },
          { from: n3, to: n1 },
          { from: n3, to: n4 },
          { from: n3, to: n5 }
        ]
    }
  - { at: 16.8 s, type: request, node: n1, request: { type: change-members, add: [], remove: [ 2 ] } }
  - { at: 17 s, type: crash, node: n1 }
  - { at: 17 s, type: restart, node: n1 }
  - { at: 23 s, type: cut, links: [ { from: n3, to: n2 } ] }
  - {
      at: 23 s,
      type: request,
      node: c2,
      request: { type: operate, operation: { type: put, key: x, value: w9 }, server: 2 }
    }
  - {
      at: 23.3 s,
      type: cut,
      links:
        [
          { from: n2, to: n1 },
          { from: n2, to: n3 },
          { from: n2, to: n4 },
          { from: n2, to: n5 },
          { from: n3, to: n2 },
          { from: n4, to: n2 },
          { from: n5, to: n2 }
        ]
    }
  - {
      at: 23.5 s,
      type: mend,
      links:
        [
          { from: n2, to: n1 },
          { from: n2, to: n3 },
          { from: n2, to: n4 },
          { from: n2, to: n5 },
          { from: n3, to: n2 },
          { from: n4, to: n2 },
          { from: n5, to: n2 }
        ]
    }
  - {
      at: 25 s,
      type: cut,
      links:
        [
          { from: n2, to: n1 },
          { from: n2, to: n3 },
          { from: n2, to: n4 },
          { from: n5, to: n1 },
          { from: n5, to: n3 },
          { from: n5, to: n4 }
        ]
    }
expect:
  - never ChangeAfterOwnEntry violated
