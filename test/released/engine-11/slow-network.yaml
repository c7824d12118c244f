synod: 1
title: A slow network, and two islands that are asked at one pace
protocol: paxos
nodes: 5
network: { latency: 2-3 s }
config: { adaptiveTimeout: true }
client: { demo: true, steady: true, everyIsland: true }
commands:
  - { at: 40 s, type: partition, groups: [[n1, n2], [n3, n4, n5]] }
  - { at: 60 s, type: partition, groups: [[n1, n2, n3, n4, n5]] }
until: 90 s
