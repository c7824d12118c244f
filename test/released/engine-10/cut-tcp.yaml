synod: 1
title: A one-way cut stalls TCP both ways
protocol: raft
nodes: 3
transport: tcp
trace:
  - n1 is elected by n2
  - cut n2 -> n1
  - n1 is asked to put x = 1
  - n1 replicates to n2
