# A short timeout replaces a dead leader sooner, but also replaces one that has only paused.
synod: 1
title: Which election timeout for etcd?
about: >
  Three etcd servers are 5 ms apart, with up to 20 ms of jitter. Their leader pauses five times, for 0.3 to 2 s, as in a
  garbage collection, and then crashes. A long timeout notices the crash late. A short one takes pauses for crashes.
like: etcd
nodes: 3
clients: 1
seed: 1
config:
  heartbeat: 50 ms
  load: { pause: 200 ms, transactions: 0, reads: 0 }
network: { latency: 5 ms, jitter: 20 ms }
commands:
  - { at: 6 s, type: fault, node: leader, fault: freeze, settings: { duration: 300 ms } }
  - { at: 8 s, type: fault, node: leader, fault: freeze, settings: { duration: 500 ms } }
  - { at: 10 s, type: fault, node: leader, fault: freeze, settings: { duration: 900 ms } }
  - { at: 13 s, type: fault, node: leader, fault: freeze, settings: { duration: 1.4 s } }
  - { at: 17 s, type: fault, node: leader, fault: freeze, settings: { duration: 2 s } }
  - { at: 23 s, type: crash, node: leader }
until: 36 s
sweep:
  vary:
    election-timeout: [250 ms, 500 ms, 1 s, 2 s, 4 s]
  seeds: 20
  measure: failover
  beside: needless-elections
