synod: 1
title: One command slows two disks
protocol: raft
nodes: 3
commands:
  - { at: 12 s, type: fault, node: [n1, n2], fault: slow-disk, settings: { sync: 2 s } }
until: 40 s
