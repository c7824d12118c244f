synod: 1
title: An acceptor keeps its promise
about: >
  The accept of the first ballot reaches n2 after it has promised the second. n2 must refuse it.
protocol: paxos
nodes: 3
trace:
  - n1 prepares 1 for red with n1, n2
  - n3 prepares 2 for blue with n2, n3
  - n1 sends accept to n1, n2
  - n3 sends accept to n2, n3
