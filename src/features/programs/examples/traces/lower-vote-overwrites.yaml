synod: 1
title: A late accept does not replace a higher vote
about: >
  n2 votes for blue in a ballot whose prepare it has missed. Then the older accept for red arrives. The next promise
  of n2 must report blue.
protocol: paxos
nodes: 3
trace:
  - n1 prepares 1 for red with n1, n2
  - n3 prepares 2 for blue with n1, n3
  - n3 sends accept to n2, n3
  - n1 sends accept to n2
  - n1 prepares 3 with n1, n2
  - n1, n2 talk
