# A short timeout replaces a crashed leader sooner, until elections no longer have time to finish.
synod: 1
title: Which election timeout?
about: >
  Five Raft servers are 20 to 60 ms apart, and their leader crashes after 5 s. A long timeout notices the crash late.
  With one below the round-trip time, candidates often give up before their votes arrive.
protocol: raft
nodes: 5
clients: 2
seed: 1
config:
  heartbeat: 40 ms
  electionMin: 150 ms
  electionMax: 300 ms
  retryAfter: 150 ms
  clientTimeout: 350 ms
  load: { pause: 50 ms, transactions: 0, reads: 0 }
network:
  latency: { distribution: uniform, min: 20 ms, max: 60 ms }
  loss: 1 %
commands:
  - { at: 5 s, type: crash, node: leader }
until: 10 s
sweep:
  vary:
    election-timeout: [45 ms, 60 ms, 90 ms, 150 ms, 300 ms, 600 ms, 1 s]
  seeds: 20
  measure: outage
