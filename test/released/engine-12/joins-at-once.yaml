synod: 1
title: An added server counts at once
protocol: raft
nodes: 3
config: { joining: at-once }
commands:
  - { at: 12 s, type: add, node: n4 }
  - { at: 20 s, type: crash, node: follower }
until: 40 s
