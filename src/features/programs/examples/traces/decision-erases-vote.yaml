synod: 1
title: A decision does not erase a vote
about: >
  n1 and n2 choose red and learn it, and n1 restarts. Neither may then promise n3 a ballot as if it had never voted.
protocol: paxos
nodes: 3
trace:
  - n1 prepares 1 for red with n1, n2
  - n1 sends accept to n1, n2
  - n1 learns
  - n2 learns
  - n1 crashes
  - n1 restarts
  - n3 prepares 2 for blue with n2
  - n3 prepares 2 with n1
