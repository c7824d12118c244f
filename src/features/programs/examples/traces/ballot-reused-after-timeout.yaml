synod: 1
title: A retry needs a new ballot
about: >
  n3 proposes blue, and times out. Its second majority reports red, which n3 must not propose in the same ballot.
protocol: paxos
nodes: 3
trace:
  - n1 prepares 1 for red with n1, n2
  - n1 sends accept to n1
  - n3 prepares 2 for blue with n2, n3
  - drop all
  - n3 times out
  - n1, n3 talk
