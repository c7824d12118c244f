synod: 1
title: A promise is saved whole, and apart from the vote
about: >
  n1 promises two ballots of one round, restarts, and must still refuse the lower one. n2 votes, promises, restarts,
  and must report its vote. Then n1 votes in a ballot that it has not promised, and that must survive a restart too.
protocol: paxos
nodes: 3
trace:
  - n2 prepares 1 for green with n2, n1
  - n3 prepares 1 for blue with n3, n1
  - n1 crashes
  - n1 restarts
  - n2 sends accept to n1, n2
  - n1 prepares 2 for red with n2
  - n2 crashes
  - n2 restarts
  - n1 prepares 3 with n2
  - n2 prepares 4 for green with n2, n3
  - n2 sends accept to n1
  - n1 crashes
  - n1 restarts
  - n3 prepares 5 with n1
