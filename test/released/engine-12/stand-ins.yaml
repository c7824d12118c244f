synod: 1
title: Any two servers are cut off
protocol: raft
nodes: 5
commands:
  - { at: 15 s, type: partition, groups: [[n1, n2], [n3, n4, n5]], standIns: true }
  - { at: 30 s, type: partition, groups: [[n1, n2, n3, n4, n5]], standIns: true }
until: 45 s
