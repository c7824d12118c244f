synod: 1
title: Steps that cut and restore links
protocol: paxos
nodes: 3
trace:
  - cut n1 <-> n3
  - n1 prepares 1 for red with n1, n2
  - cut n2 -> n3
  - restore n1 <-> n3
  - n1 sends accept to n1, n3
  - restore all links
