synod: 1
title: change-commits-later-zab
about: >
  The vote that completes a change of members commits a later transaction, which the voter lacks.
protocol: zab
nodes: 5
seed: 1754
config:
  load: { sessions: 0, pause: 4000000, transactions: 41, reads: 49, swaps: 33, keys: 2, hot: 25 }
network:
  latency: { min: 33.334 ms, max: 66.668 ms }
  disconnect: { share: 0 % }
until: 20.982301 s
commands:
  - { at: 0 s, type: link, from: n1, to: n2, settings: { latency: { distribution: constant, min: 100 ms } } }
  - { at: 0 s, type: link, from: n3, to: n4, settings: { latency: { distribution: constant, min: 100 ms } } }
  - { at: 0 s, type: link, from: n4, to: n2, settings: { latency: { distribution: constant, min: 100 ms } } }
  - { at: 1 µs, type: packet, packet: 19, action: drop }
  - { at: 100 ms, type: crash, node: n3 }
  - { at: 100 ms, type: restart, node: n3 }
  - { at: 140 ms, type: crash, node: n1 }
  - { at: 200 ms, type: restart, node: n1 }
  - { at: 1.15 s, type: packet, packet: 64, action: drop }
  - { at: 2.3 s, type: packet, packet: 84, action: hold }
  - { at: 3.8 s, type: request, node: n4, request: { type: campaign } }
  - { at: 5 s, type: packet, packet: 84, action: deliver }
  - { at: 6.9 s, type: packet, packet: 140, action: hold }
  - { at: 7.2 s, type: request, node: n4, request: { type: campaign } }
  - { at: 8 s, type: packet, packet: 140, action: deliver }
  - { at: 10.52 s, type: packet, packet: 274, action: hold }
  - { at: 10.55 s, type: packet, packet: 276, action: hold }
  - { at: 10.566 s, type: packet, packet: 275, action: drop }
  - {
      at: 10.6 s,
      type: request,
      node: c2,
      request: { type: operate, operation: { type: commit, transaction: 1 }, server: 1 }
    }
  - { at: 10.65 s, type: packet, packet: 283, action: duplicate }
  - { at: 10.65 s, type: packet, packet: 283, action: hold }
  - { at: 10.898 s, type: packet, packet: 293, action: hold }
  - { at: 10.93 s, type: packet, packet: 295, action: drop }
  - { at: 11 s, type: packet, packet: 293, action: deliver }
  - { at: 11.15 s, type: packet, packet: 306, action: hold }
  - { at: 11.2 s, type: packet, packet: 283, action: deliver }
  - { at: 11.3 s, type: crash, node: n1, point: after-step }
  - { at: 11.3 s, type: request, node: n3, request: { type: campaign } }
  - { at: 12 s, type: restart, node: n1, disk: erased }
  - { at: 12.85 s, type: packet, packet: 276, action: deliver }
  - { at: 13 s, type: configure, config: { followers: refuse } }
  - { at: 13.15 s, type: packet, packet: 348, action: hold }
  - { at: 13.153 s, type: crash, node: n3 }
  - { at: 13.33 s, type: restart, node: n3 }
  - { at: 13.35 s, type: packet, packet: 348, action: deliver }
  - { at: 13.4 s, type: request, node: c2, request: { type: operate, operation: { type: get, key: y }, server: 2 } }
  - { at: 13.52 s, type: packet, packet: 274, action: deliver }
  - { at: 14.65 s, type: packet, packet: 416, action: hold }
  - { at: 14.8 s, type: packet, packet: 420, action: drop }
  - {
      at: 15.25 s,
      type: request,
      node: c1,
      request: { type: operate, operation: { type: get, key: x }, server: 5, reads: quorum }
    }
  - {
      at: 15.25 s,
      type: request,
      node: c1,
      request: { type: operate, operation: { type: put, key: x, value: w1 }, server: 5 }
    }
  - { at: 15.3 s, type: packet, packet: 464, action: hold }
  - { at: 16 s, type: crash, node: n2 }
  - { at: 17 s, type: packet, packet: 464, action: deliver }
  - { at: 18 s, type: restart, node: n2 }
expect:
  - never PrimaryIntegrity violated
