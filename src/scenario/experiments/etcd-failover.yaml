# With etcd's timers, a new leader takes a little more than one election timeout.
synod: 1
title: Failover with etcd's timers
about: >
  Three or five Raft servers on one machine, with PreVote and CheckQuorum. As in etcd, the heartbeat interval is a tenth
  of the election timeout, which is drawn from up to twice its value. The manual compares these times with a real etcd.
protocol: raft
nodes: 3
clients: 0
seed: 1
config: { heartbeat: 100 ms, electionMin: 1 s, electionMax: 2 s }
network:
  latency: { distribution: uniform, min: 100 µs, max: 500 µs }
commands:
  - { at: 5 s, type: crash, node: leader }
until: 10 s
sweep:
  vary:
    Timeout:
      - { name: 250 ms, electionMin: 250 ms, electionMax: 500 ms, heartbeat: 25 ms }
      - { name: 500 ms, electionMin: 500 ms, electionMax: 1000 ms, heartbeat: 50 ms }
      - { name: 1000 ms, electionMin: 1000 ms, electionMax: 2000 ms, heartbeat: 100 ms }
    nodes: [3, 5]
  seeds: 50
  measure: failover
  chart: distribution
