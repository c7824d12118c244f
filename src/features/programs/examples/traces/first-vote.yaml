synod: 1
title: A proposer adopts the highest vote
about: >
  n1 first hears of its own old vote for red, and then of a higher one for blue. It must propose blue. Then n3 hears
  of both in the opposite order.
protocol: paxos
nodes: 3
trace:
  - n1 prepares 1 for red with n1, n2
  - n1 sends accept to n1
  - n3 prepares 2 for blue with n2, n3
  - n3 sends accept to n2, n3
  - n1 prepares 3 with n1, n2
  - n3 prepares 4 with n3, n1
