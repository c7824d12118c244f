# Two-phase commit has no majorities: nobody can take the coordinator's place.
synod: 1
title: Two-phase commit is blocked where Raft survives
about: >
  Somebody asks n1 for a value, and n1 crashes before it can decide. In two-phase commit, the others have said yes and
  must wait for n1. In Raft, two of three servers are a majority: they choose the value without it.
compare:
  - protocol: twophase
  - protocol: raft
nodes: 3
clients: 1
seed: 1
network:
  latency: { distribution: constant, min: 500 ms }
commands:
  - { at: 20 s, type: propose, node: n1, value: red }
  - { at: 20700 ms, type: crash, node: n1 }
  - { at: 80 s, type: restart, node: n1 }
until: 100 s
expect:
  - never two values
