# A quorum hides most lost messages between servers, but a client has to wait for its timeout.
synod: 1
title: What does loss cost?
about: >
  Five servers and two busy clients are 10 to 30 ms apart, and every link loses messages. A lost request or reply costs
  its client a timeout of 300 ms, so fewer operations finish.
compare:
  - protocol: multipaxos
    config:
      heartbeat: 100 ms
      electionMin: 1 s
      electionMax: 2 s
      retryAfter: 100 ms
      clientTimeout: 300 ms
      load: { pause: 10 ms, transactions: 0, reads: 0 }
  - protocol: raft
    config:
      heartbeat: 100 ms
      electionMin: 1 s
      electionMax: 2 s
      retryAfter: 100 ms
      clientTimeout: 300 ms
      load: { pause: 10 ms, transactions: 0, reads: 0 }
  - protocol: zab
    config:
      heartbeat: 100 ms
      syncLimit: 1 s
      initLimit: 2 s
      electionWait: 200 ms
      voteAgain: 200 ms
      clientTimeout: 300 ms
      load: { pause: 10 ms, transactions: 0, reads: 0 }
nodes: 5
clients: 2
seed: 1
network:
  latency: { distribution: uniform, min: 10 ms, max: 30 ms }
until: 10 s
sweep:
  vary:
    loss: [0 %, 5 %, 10 %, 20 %]
  seeds: 10
  measure: decisions
