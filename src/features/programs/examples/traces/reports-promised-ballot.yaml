synod: 1
title: A vote keeps its own ballot
about: >
  n2 votes in the first ballot, and then promises two more. Both promises must report the vote with the first ballot.
protocol: paxos
nodes: 3
trace:
  - n1 prepares 1 for red with n1, n2
  - n1 sends accept to n2
  - n3 prepares 2 for blue with n2
  - n3 prepares 3 with n2, n3
