synod: 1
title: Overwrite a majority
about: >
  Get an entry onto three of the five servers, and then have it overwritten. n1 stands for election first; for another
  election, fire a server's election timer. Every new leader appends a no-op, and those entries will do.
protocol: raft
nodes: 5
clients: 0
network: { latency: 500 ms }
config:
  # Elections start only when the player fires a timer.
  electionMin: 5 min
  electionMax: 10 min
  preVote: false
  checkQuorum: false
commands:
  - { at: 500 ms, type: fire, node: n1, timer: election }
until: 5 min
challenge:
  goal: [an entry on 3 servers is overwritten]
  moves: [fire, partition, crash, restart, drop]
  par: 6
  hint: >
    Let two leaders in turn write to the same index without reaching a majority. Then let the older entry spread, while
    no entry of a newer term reaches three servers.
  explanation: >
    This is figure 8 of the Raft paper. An entry of an earlier term is not committed by counting its copies, because a
    server whose log ends in a later term can still win an election.
