synod: 1
title: Two proposers never share a ballot
about: >
  n1 and n3 each begin their first ballot, for different values. The two ballots must differ.
protocol: paxos
nodes: 3
trace:
  - n1 prepares 1 for red with n1, n2
  - n3 prepares 1 for blue with n2, n3
  - all talk
