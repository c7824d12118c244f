# The Raft paper's measurement of elections: a little randomness in the timeout ends the split votes.
synod: 1
title: "Raft paper, figure 16: replacing a leader"
about: >
  Five servers with a broadcast time of 15 ms and logs of different lengths. The leader crashes at a random moment
  between two heartbeats. The paper measured over 10 s without randomness, a median of 287 ms at 150–155 ms, at worst
  513 ms at 150–200 ms, and a mean of 35 ms at 12–24 ms.
protocol: raft
nodes: 5
clients: 1
seed: 1
config:
  preVote: false
  checkQuorum: false
  heartbeat: 75 ms
  electionMin: 150 ms
  electionMax: 300 ms
  retryAfter: 60 s
  clientTimeout: 60 s
  load: { pause: 600 ms }
network: { latency: 100 µs }
commands:
  # n1 gets a term ahead, so that it wins the first election with any timeout.
  - { at: 1 µs, type: fire, node: n1, timer: election }
  - { at: 2 µs, type: fire, node: n1, timer: election }
  # A follower whose answers are lost still hears heartbeats, but gets only one more entry.
  - { at: 10 ms, type: cut, links: [{ from: n5, to: n1 }] }
  - { at: 10 ms, type: request, node: c1, request: { type: operate, server: n1, operation: { type: put, key: x, value: a } } }
  - { at: 20 ms, type: cut, links: [{ from: n4, to: n1 }] }
  - { at: 20 ms, type: request, node: c1, request: { type: operate, server: n1, operation: { type: put, key: x, value: b } } }
  - { at: 30 ms, type: cut, links: [{ from: n3, to: n1 }] }
  - { at: 30 ms, type: request, node: c1, request: { type: operate, server: n1, operation: { type: put, key: x, value: c } } }
  - { at: 40 ms, type: request, node: c1, request: { type: operate, server: n1, operation: { type: put, key: x, value: d } } }
  - { at: 50 ms, type: partition, groups: [[n1, n2, n3, n4, n5], [c1]] }
  # In two steps, so that no heartbeat is late enough to start an election.
  - { at: 60 ms, type: network, settings: { latency: 4 ms } }
  - { at: 80 ms, type: network, settings: { latency: 7.5 ms } }
  # The client's first pause is uniformly random, over a whole number of heartbeat intervals.
  - { when: 1 request lost, type: crash, node: n1 }
until: 11 s
sweep:
  vary:
    Timeout:
      - { name: 150–150 ms, electionMin: 150 ms, electionMax: 150 ms, heartbeat: 75 ms }
      - { name: 150–155 ms, electionMin: 150 ms, electionMax: 155 ms, heartbeat: 75 ms }
      - { name: 150–200 ms, electionMin: 150 ms, electionMax: 200 ms, heartbeat: 75 ms }
      - { name: 150–300 ms, electionMin: 150 ms, electionMax: 300 ms, heartbeat: 75 ms }
      - { name: 12–24 ms, electionMin: 12 ms, electionMax: 24 ms, heartbeat: 6 ms }
  seeds: 100
  measure: failover
  chart: distribution
