synod: 1
title: A proposer decides the value that it has adopted
about: >
  n3 wants blue, but adopts red, which is then chosen. It must learn and announce red, and not before the votes are
  cast.
protocol: paxos
nodes: 3
trace:
  - n1 prepares 1 for red with n1, n2
  - n1 sends accept to n2
  - n3 prepares 2 for blue with n3, n2
  - n1 learns
  - n3 sends accept to n3, n2
  - n3 learns
  - n2 learns
  - n1 learns
