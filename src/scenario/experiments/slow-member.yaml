# A quorum does not wait for its slowest member, unless it cannot do without it.
synod: 1
title: What does one slow member cost?
about: >
  Messages take about 50 ms, but those from n5 take about 600 ms. While three or four of the five nodes are a quorum,
  n1 decides without waiting for n5. If all five must answer, or n5 itself proposes, both phases are slow.
compare:
  - { protocol: paxos, title: n1 proposes, commands: [{ at: 0 s, type: propose, node: n1, value: red }] }
  - { protocol: paxos, title: The slow n5 proposes, commands: [{ at: 0 s, type: propose, node: n5, value: red }] }
nodes: 5
seed: 1
network: { latency: 40-60 ms }
links:
  - { from: n5, to: all, settings: { latency: 500-700 ms } }
until: 10 s
sweep:
  vary:
    quorum: [3, 4, 5]
  seeds: 20
  measure: latency
