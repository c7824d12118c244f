synod: 1
title: A slow member, lossy members and the demo client
protocol: paxos
nodes: 5
client: { demo: true }
links:
  - { from: n2, settings: { latency: 1-3 s } }
  - { from: [n3, n4], both: true, settings: { loss: 20 % } }
commands:
  - { at: 8 s, type: link, from: n2, to: all, settings: null }
  - { at: 10 s, type: partition, groups: [[n1, n2], [n3, n4, n5]] }
  - { at: 20 s, type: partition, groups: [[n1, n2, n3, n4, n5]] }
until: 30 s
