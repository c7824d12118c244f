synod: 1
title: An acceptor crashes before it saves its vote
protocol: paxos
nodes: 3
trace:
  - n1 prepares 1 for red with n1, n2
  - n2 will crash before its next save
  - n1 sends accept to n1, n2
  - n2 restarts
  - n3 prepares 2 for blue with n2, n3
  - n3 sends accept to n2, n3
