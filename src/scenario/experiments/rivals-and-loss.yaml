# Rivals overtake each other's ballots, which costs more of them than losing a quarter of the messages does.
synod: 1
title: How many ballots does a decision take?
about: >
  One, two or three of five nodes each propose a value at the same moment. One proposer needs one ballot, and a
  quorum hides moderate loss. Rivals overtake each other even without loss, until their backoff leaves one enough time.
protocol: paxos
nodes: 5
seed: 1
commands:
  - { at: 0 s, type: propose, node: n1, value: red }
until: 2 min
sweep:
  vary:
    loss: [0 %, 25 %, 50 %]
    proposers: [1, 2, 3]
  seeds: 30
  measure: ballots
  beside: latency
  chart: lines
