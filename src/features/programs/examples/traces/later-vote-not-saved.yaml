synod: 1
title: Every vote is saved, with the promise that it implies
about: >
  n1 votes in the third ballot, whose prepare it has missed, and restarts twice. It must refuse the second. Then it
  votes for the same value in a later one. That vote must survive a restart, and what n1 saves as a proposer.
protocol: paxos
nodes: 3
trace:
  - n1 prepares 1 for red with n1, n2
  - n1 sends accept to n1
  - n2 prepares 2 for green with n2, n3
  - n3 prepares 3 for blue with n3, n2
  - n3 sends accept to n1
  - n1 crashes
  - n1 restarts
  - n1 crashes
  - n1 restarts
  - n2 sends accept to n1
  - n2 prepares 5 with n2, n1
  - n2 sends accept to n1
  - n1 crashes
  - n1 restarts
  - n3 prepares 6 with n1
  - n1 proposes red
  - n1 crashes
  - n1 restarts
  - n2 prepares 7 with n1
